using FlameEdge.Mqtt.Connecting;
using FlameEdge.Waiting;

namespace FlameEdge.Mqtt.Probing;

/// <summary>Checks that several addresses behave like one broker: it writes at one, and reads at the others.</summary>
/// <param name="options">The addresses and the login.</param>
/// <param name="name">The user.</param>
internal sealed class ClusterProbe(MqttOptions options, string name)
{
    private readonly List<string> _faults = [];
    private readonly ProbeClients _clients = new(options.Copy(), name);

    /// <summary>The faults found, each with its consequence; empty if there are none.</summary>
    public IReadOnlyList<string> Faults => _faults;

    /// <summary>The first address that answers; null if none does.</summary>
    public Uri? Reached { get; private set; }

    private string Kept => $"{_clients.Root}/cluster-kept";

    private string Passing => $"{_clients.Root}/cluster-passing";

    /// <summary>Checks all addresses. This takes up to a quarter of a minute for each.</summary>
    public async Task RunAsync(CancellationToken cancellationToken)
    {
        for (var left = options.OtherBrokers.Count; left >= 0 && Reached is null; left--, _clients.Options.Turn.Move())
        {
            await UseAsync((writer, token) => CompareAsync(writer, left, token), Timeout.InfiniteTimeSpan, cancellationToken);
        }
    }

    private async Task CompareAsync(ProbeClient writer, int others, CancellationToken cancellationToken)
    {
        Reached = _clients.Options.Address;
        var first = BrokerAddress.NameOf(Reached);
        using var deadline = new Deadline(options.ConnectTimeout + ProbeClients.Patience, TimeProvider.System, cancellationToken);
        await writer.SubscribeAsync(Kept, deadline.Token);
        await writer.PublishAsync(Kept, "kept", retain: true).WaitAsync(deadline.Token);
        if (!await writer.HasAsync(Kept, 1, ProbeClients.Patience, deadline.Token))
        {
            _faults.Add(
                $"the addresses were not compared, because '{name}' may not write and read {_clients.Root}/#: use an operator's name"
            );
            return;
        }

        for (var other = 0; other < others; other++)
        {
            _clients.Options.Turn.Move();
            await UseAsync(
                (reader, token) => ReadAsync(reader, writer, first, token),
                options.ConnectTimeout + (2 * ProbeClients.Patience),
                cancellationToken
            );
        }

        await writer.PublishAsync(Kept, [], retain: true).WaitAsync(options.ConnectTimeout, cancellationToken);
    }

    private async Task ReadAsync(ProbeClient reader, ProbeClient writer, string first, CancellationToken cancellationToken)
    {
        var second = BrokerAddress.NameOf(_clients.Options.Address);
        await reader.SubscribeAsync(Passing, cancellationToken);

        // A subscription takes a moment to reach the other nodes, and so does a retained message.
        if (!await ComesAsync(reader, Passing, () => writer.PublishAsync(Passing, "passing"), cancellationToken))
        {
            _faults.Add($"a message sent to {first} does not arrive at {second}: they are not nodes of one cluster");
        }
        else if (!await ComesAsync(reader, Kept, () => reader.SubscribeAsync(Kept, cancellationToken), cancellationToken))
        {
            _faults.Add(
                $"a message retained at {first} is missing at {second}, as with RabbitMQ: programs on different nodes "
                    + "do not find each other. Put a load balancer with one active node in front, and use its address with --cluster"
            );
        }
    }

    private static async Task<bool> ComesAsync(ProbeClient reader, string topic, Func<Task> ask, CancellationToken cancellationToken)
    {
        const int Attempts = 6;
        for (var attempt = 0; attempt < Attempts; attempt++)
        {
            await ask().WaitAsync(cancellationToken);
            if (await reader.HasAsync(topic, 1, ProbeClients.Patience / Attempts, cancellationToken))
            {
                return true;
            }
        }

        return false;
    }

    private async Task UseAsync(Func<ProbeClient, CancellationToken, Task> work, TimeSpan limit, CancellationToken cancellationToken)
    {
        var address = BrokerAddress.NameOf(_clients.Options.Address);
        using var deadline = new Deadline(options.ConnectTimeout, TimeProvider.System, cancellationToken);
        try
        {
            await using var client = await _clients.FirstAsync(deadline.Token);
            deadline.Restart(limit);
            await work(client, deadline.Token);
        }
        catch (Exception exception) when (!cancellationToken.IsCancellationRequested && ConnectionTrouble.Is(exception))
        {
            var why = deadline.IsOver ? "no answer" : ConnectFault.ReasonOf(exception);
            _faults.Add($"{address} cannot be used ({why}): check that this node runs, its address and the firewall");
        }
    }
}
