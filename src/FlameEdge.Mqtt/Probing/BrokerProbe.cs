using FlameEdge.Diagnostics;
using FlameEdge.Mqtt.Connecting;
using FlameEdge.Topology;
using FlameEdge.Waiting;

namespace FlameEdge.Mqtt.Probing;

/// <summary>Measures what a broker can do. It uses topics of its own and clears them.</summary>
/// <remarks>
/// It needs the right to write and read <c>{prefix}/fleet/{name}/probe/#</c>, which the operators of an access list have.
/// </remarks>
internal sealed class BrokerProbe
{
    /// <summary>Subscriptions tried in one session.</summary>
    public const int ManySubscriptions = 200;

    private static readonly TimeSpan s_bound = TimeSpan.FromSeconds(150);

    private readonly MqttOptions _options;
    private readonly ProbeClients _clients;

    private BrokerProbe(MqttOptions options, string name)
    {
        _options = options;
        _clients = new ProbeClients(options, name);
    }

    /// <summary>Probes a broker; takes up to two and a half minutes.</summary>
    /// <param name="options">The broker.</param>
    /// <param name="name">The user name, if the broker has users; null for the options' user or a random name.</param>
    /// <param name="cancellationToken">Cancels the operation.</param>
    /// <exception cref="ChannelException">
    /// The broker cannot be reached, refuses the login, gives no right to probe, or stops answering.
    /// </exception>
    public static async Task<BrokerFindings> RunAsync(MqttOptions options, string? name, CancellationToken cancellationToken)
    {
        var user = name ?? options.User ?? $"probe-{Guid.NewGuid():n}"[..18];
        if (!SafeName.IsSafe(user))
        {
            throw new ChannelException(
                $"'{user}' cannot be a topic level: name the probe with --name, 1 to {SafeName.MaxLength} of a-z, 0-9 and dashes"
            );
        }

        var cluster = new ClusterProbe(options, user);
        if (options.OtherBrokers.Count > 0)
        {
            options.RequireUsable();
            await cluster.RunAsync(cancellationToken);
            options = options.Copy();
            options.Broker = cluster.Reached ?? options.Broker;
            options.OtherBrokers = [];
            options.IsCluster = true;
        }

        using var deadline = new Deadline(s_bound, TimeProvider.System, cancellationToken);
        try
        {
            return await new BrokerProbe(options, user).MeasureAsync(deadline.Token) with { ClusterFaults = cluster.Faults };
        }
        catch (Exception exception) when (exception is MqttRefusedException or CredentialsException)
        {
            throw ConnectFault.Refused(exception, user, options);
        }
        catch (Exception exception) when (!cancellationToken.IsCancellationRequested && ConnectionTrouble.Is(exception))
        {
            throw ConnectFault.Unreachable(exception, options);
        }
    }

    private async Task<BrokerFindings> MeasureAsync(CancellationToken cancellationToken)
    {
        await using var sender = await _clients.FirstAsync(cancellationToken);
        await RequireRightsAsync(sender, cancellationToken);
        var retained = new RetainedProbe(_clients, sender);
        var sessions = new SessionProbe(_clients, sender);
        var subscriptions = new SubscriptionProbe(_clients, sender);
        var flow = new FlowProbe(_clients, sender);
        var answer = sender.Connection.Answer!; // The sender is connected, so the broker has answered.
        int? announced = answer.MaximumPacketSize is > 0 and < int.MaxValue and var bytes ? (int)bytes : null;
        var byTopic = await retained.ByTopicAsync(cancellationToken);
        var byWildcard = await retained.ByWildcardAsync(cancellationToken);
        var afterReconnect = await retained.AfterReconnectAsync(cancellationToken);
        await retained.ClearAsync();
        var count = await subscriptions.CountAsync(ManySubscriptions, cancellationToken);
        var throughput = await flow.ThroughputAsync(cancellationToken);
        var (largest, isLimit) = await flow.LargestAsync(announced, throughput, cancellationToken);
        return new BrokerFindings
        {
            Protocol = _clients.IsNew ? "5" : "3.1.1",
            MaximumPacketBytes = isLimit ? largest : announced,
            Window = answer.ReceiveMaximum is > 0 and < ushort.MaxValue and var window ? window : null,
            ExactRetained = byTopic && !byWildcard,
            FewSubscriptions = count < ManySubscriptions,
            Subscriptions = count,
            GrantedQos = await subscriptions.GrantedAsync(cancellationToken),
            LargestPacketBytes = largest,
            RetainedByTopic = byTopic,
            RetainedByWildcard = byWildcard,
            RetainedAfterReconnect = afterReconnect,
            ExpiresMessages = await retained.ExpiresAsync(cancellationToken),
            ResumesSessions = await sessions.ResumesAsync(cancellationToken),
            SpeaksWills = await sessions.SpeaksWillsAsync(cancellationToken),
            DelaysWills = await sessions.DelaysWillsAsync(cancellationToken),
            CarriesLongTopics = await subscriptions.CarriesLongTopicsAsync(cancellationToken),
            CarriesDots = await subscriptions.CarriesAsync($"{_clients.Root}/v1.0", cancellationToken),
            SharesSubscriptions = await subscriptions.SharesAsync(cancellationToken),
            RoundTripMilliseconds = Math.Round((await flow.RoundTripAsync(cancellationToken)).TotalMilliseconds, 2),
            MegabytesPerSecond = Math.Round(throughput / 1e6, 1),
        };
    }

    /// <summary>Checks the rights with an echo, because brokers also acknowledge messages that they refuse.</summary>
    private async Task RequireRightsAsync(ProbeClient sender, CancellationToken cancellationToken)
    {
        Exception? refusal = null;
        try
        {
            await sender.SubscribeAsync($"{_clients.Root}/rights", cancellationToken);
            await sender.PublishAsync($"{_clients.Root}/rights", "mine");
            if (await sender.HasAsync($"{_clients.Root}/rights", 1, ProbeClients.Patience, cancellationToken))
            {
                return;
            }
        }
        catch (Exception exception) when (!cancellationToken.IsCancellationRequested && ConnectionTrouble.Is(exception))
        {
            refusal = exception;
        }

        throw new ChannelException(
            $"the broker at {_options.Host}:{_options.Port} does not let '{_clients.Name}' write and read {_clients.Root}/#: "
                + "probe as an operator (--name); 'flame-edge topology acl' gives operators this right",
            refusal
        )
        {
            Fault = ChannelFault.BrokerUnreachable,
        };
    }
}
