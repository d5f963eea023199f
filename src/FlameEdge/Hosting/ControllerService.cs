using FlameEdge.Agent.Configuration;
using FlameEdge.Agent.Files;
using FlameEdge.Agent.Serving;
using FlameEdge.Client.Jobs;
using FlameEdge.Control.Jobs;
using FlameEdge.Diagnostics;
using FlameEdge.JobFile.Reading;
using FlameEdge.LiteDb;
using FlameEdge.Live.Notifying;
using FlameEdge.Mqtt;
using FlameEdge.Mqtt.Renewal;
using FlameEdge.Problems;
using FlameEdge.State;
using FlameEdge.Topology;
using FlameEdge.Waiting;
using Microsoft.Extensions.Logging;

namespace FlameEdge.Hosting;

/// <summary>
/// Runs a controller with its state and its connection. After a crash and restart, the controller continues from its stored state.
/// </summary>
internal sealed class ControllerService(MqttOptions mqtt, ControllerOptions options, ILoggerFactory loggers, TimeProvider time)
{
    // The pause after the broker refuses renewals. Its access rules may be corrected meanwhile.
    private static readonly TimeSpan s_renewalsAgain = TimeSpan.FromMinutes(10);

    // While the rights are old, an owner waits for the problem to end.
    private static readonly TimeSpan s_rightsAgain = TimeSpan.FromSeconds(20);

    /// <summary>Answers requests for certificates; null if the operator does that.</summary>
    public RenewalAuthority? Authority { get; init; }

    /// <summary>True if an agent with the same login and webhook reports the broker, the certificate and the disk.</summary>
    public bool IsBesideAgent { get; init; }

    /// <summary>The page's address, for links in notifications; null for none.</summary>
    public string? PageUrl { get; init; }

    /// <summary>How long the controller tries to reach its broker before it reports that it waits.</summary>
    public TimeSpan StartTimeout { get; init; } = TimeSpan.FromSeconds(30);

    /// <summary>The webhook whose address is in a host's configuration; null for none.</summary>
    public WebhookSettings? Webhook { get; init; }

    private string? Format => string.IsNullOrEmpty(options.NotifyFormat) ? null : options.NotifyFormat.ToLowerInvariant();

    /// <summary>Runs the controller until cancelled. Jobs continue after it stops.</summary>
    /// <param name="started">Called once the controller is connected. Its result is disposed with the connection.</param>
    /// <param name="wait">Receives a message whenever the broker is unreachable, before the next attempt.</param>
    public async Task RunAsync(
        Func<Controller, MqttSession, Task<IAsyncDisposable?>> started,
        Func<string, Task> wait,
        CancellationToken cancellationToken
    )
    {
        while (true)
        {
            try
            {
                await RunOnceAsync(started, wait, cancellationToken);
                return;
            }
            catch (ChannelException error) when (error.Fault == ChannelFault.Fenced && options.StandsBy)
            {
                // The standby uses a new connection, because the old connection would publish its tasks again after each reconnect.
                await wait($"Another controller has taken over, so '{options.Name}' becomes a standby.");
            }
        }
    }

    private async Task RunOnceAsync(
        Func<Controller, MqttSession, Task<IAsyncDisposable?>> started,
        Func<string, Task> wait,
        CancellationToken cancellationToken
    )
    {
        var folder = Path.GetFullPath(options.State);
        var policy = options.Policy is { } file ? AgentPolicy.ReadOfFleet(file) : new();
        if (!policy.Senders.MayControl(options.Name))
        {
            throw new TopologyException(
                $"{options.Policy} does not list the controller '{options.Name}'; "
                    + "add it to 'controllers' there and on the gateways, or start it under a listed name"
            );
        }

        var webhooks = Webhooks();
        policy.RequireAuthority(mqtt.CaFile);
        var rules = new PolicyWatch(options.Policy, policy, time, loggers.CreateLogger<PolicyWatch>());
        await using var state = LiteDbStateStore.Open(folder, loggers.CreateLogger<LiteDbStateStore>());
        PrivateFiles.KeepFolder(folder);
        var memory = new RetryingStateStore(state, time, loggers.CreateLogger<RetryingStateStore>());
        var log = loggers.CreateLogger<Notifier>();
        await using var notifier = await Notifier.StartAsync(options.Name, webhooks, state, log, time, cancellationToken);
        using var broker = new BrokerMetrics();
        mqtt.RenewalFolder = Path.Combine(folder, RenewedFiles.FolderName);
        var loss = state.Loss ?? LiteDbStateStore.LossIn(folder);
        await new LossNotice(options.Name, () => loss, notifier, state).SendAsync(journal: null, cancellationToken);
        await using var self = new SelfWatch(notifier, log, time) { Disk = () => DiskState.Of(folder).After(memory.Fault) };
        if (!IsBesideAgent)
        {
            self.Start(options.Name, mqtt);
        }

        await using var session = await ConnectAsync(wait, cancellationToken);
        self.Session = () => session;
        broker.IsConnected = () => session.IsConnected;
        await using var channels = new MqttChannelBackend(session);
        options.Session = session.SessionId;
        var controller = new Controller(session.Bulletin, channels, memory, options, time, loggers.CreateLogger<Controller>())
        {
            Senders = () => rules.Present,
            TakeDownAsync = (agent, cancellation) => FormerNotices.TakeDownAsync(session, mqtt.Prefix, agent, cancellation),
            MakeModel = LearnedModel.PredictorAsync,
            GiveBackMemoryAsync = Agent.MemoryReturn.Shared.GiveBackAsync,
            Live = session.Live,
        };
        await using var beside = await started(controller, session);
        await using var tasks = new TaskGroup(FailureLog.Of(loggers.CreateLogger<FleetRenewals>(), "The renewal of certificates"));
        if (mqtt.CertificateFile is not null || Authority is not null)
        {
            tasks.StartAndRestart(s_renewalsAgain, time, new FleetRenewals(session, Authority, controller.IsRetiredAsync).RunAsync);
        }

        await using var reports = new TaskGroup(FailureLog.Of(log, "The watch for problems"));
        var rights = new Mqtt.Access.OldRightsWatch(session, "controller", s_rightsAgain);
        reports.Add(token => rights.RunAsync(isOld => controller.AskAsync((core, now) => core.Rights.Note(isOld, now), token), token));
        if (webhooks.Length > 0)
        {
            var watch = new ProblemWatch(controller, notifier, () => session.IsConnected, time);
            reports.StartAndRestart(ProblemWatch.Pause, time, watch.RunAsync);
        }

        try
        {
            await controller.RunAsync(cancellationToken);
        }
        catch (OperationCanceledException) when (cancellationToken.IsCancellationRequested)
        {
            // The service manager has stopped the controller. Jobs continue, and the next controller resumes them.
        }
    }

    private WebhookSettings[] Webhooks() =>
        options.NotifyFile switch
        {
            null or "" when Format is not null && Webhook is null => throw new TopologyException(
                "the controller has a notify format but no notify file; name the file with the webhook's address"
            ),
            _ when Format is not null && !WebhookBody.Formats.Contains(Format) => throw new TopologyException(
                $"the controller's notify format is unknown; write one of {string.Join(", ", WebhookBody.Formats)}"
            ),
            null or "" => Webhook is null ? [] : [Webhook with { Format = Format, Page = PageUrl }],
            var path when WebhookSettings.IsAddress(path) => throw new TopologyException(
                "the controller's notify file is an address; write the address into a file, because it is a secret, and name that file"
            ),
            var path => [new(Path.GetFullPath(HomeFolder.Resolve(path)), Format) { Name = path, Page = PageUrl }],
        };

    // Waits for an unreachable broker without a time limit.
    private async Task<MqttSession> ConnectAsync(Func<string, Task> wait, CancellationToken cancellationToken)
    {
        mqtt.StartTimeout = StartTimeout;
        var retry = Retry.While<ChannelException>(
            static error => error.Fault == ChannelFault.BrokerUnreachable,
            mqtt.ReconnectAtMost,
            time,
            error => wait($"{error.Message} Trying again.")
        );
        return await retry.ExecuteAsync(
            async token => await MqttSession.ConnectAsync(mqtt, new AgentId(options.Name), time, loggers, token),
            cancellationToken
        );
    }
}
