using FlameEdge.Channels;
using FlameEdge.Live;
using FlameEdge.Mqtt;
using FlameEdge.Topology;
using FlameEdge.Waiting;

namespace FlameEdge.Client.Devices;

/// <summary>Fetches the retained messages of all devices from a broker that sends none for wildcards, such as RabbitMQ.</summary>
/// <remarks>It briefly subscribes to each topic by name. The messages go to the watchers of their kind on the same session.</remarks>
/// <param name="session">A temporary session.</param>
/// <param name="controller">The controller that lists the agents.</param>
internal sealed class DeviceFinder(MqttSession session, AgentId controller)
{
    // AWS IoT Core allows a client 50 subscriptions, and eight in a request.
    private const int PerRequest = 8;
    private const int MaxRequestsHeld = 4;
    private const int MaxTopics = 200_000;

    // Retained messages follow their subscription within this time.
    private static readonly TimeSpan s_quiet = TimeSpan.FromMilliseconds(400);
    private static readonly LiveKind[] s_kinds = [LiveKind.Alarm, LiveKind.State, LiveKind.Question];

    private readonly Lock _gate = new();
    private readonly HashSet<string> _known = new(StringComparer.Ordinal);
    private readonly Wakeup _added = new();
    private readonly TaskCompletionSource _found = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private Queue<string> _unread = new();

    /// <summary>Limits the search to this agent; null for all agents.</summary>
    public AgentId? Only { get; init; }

    /// <summary>True if the broker's profile requires subscriptions by name.</summary>
    public bool IsInProfile => session.Options.Profile.ExactRetained;

    /// <summary>True after the finder has started.</summary>
    public bool IsNeeded { get; private set; }

    /// <summary>True if the finder has the names of all agents that it must search.</summary>
    public bool HasAllAgents { get; private set; }

    /// <summary>Completes when the devices of all known agents have been read.</summary>
    public Task Found => _found.Task;

    /// <summary>
    /// Records a device that has sent a message. The finder then reads its other messages, and the other devices of its agent.
    /// </summary>
    public void Track(DeviceId device)
    {
        AddAgent(device.Agent);
        AddDevice(device);
    }

    /// <summary>Reads until cancelled. Call it once.</summary>
    /// <exception cref="Diagnostics.ChannelException">The broker does not let this program read.</exception>
    public Task RunAsync(CancellationToken cancellationToken)
    {
        IsNeeded = true;
        return TaskGroup.RunAsync(cancellationToken, WatchListsAsync, ReadAllAsync, ReadAgainAsync);
    }

    // An alarm or a device that has appeared during a break does not come by itself.
    private async Task ReadAgainAsync(CancellationToken cancellationToken)
    {
        while (true)
        {
            await session.UntilReconnectedAsync(cancellationToken);
            lock (_gate)
            {
                _unread = new(_known);
                _added.Send();
            }
        }
    }

    private async Task WatchListsAsync(CancellationToken cancellationToken)
    {
        await foreach (var message in session.Live.WatchAsync(Only, [LiveKind.Devices], cancellationToken))
        {
            var list = Posted<LiveDeviceList>.Read(message.Payload, LiveJson.Default.LiveDeviceList)?.Value;
            foreach (var (dataset, level) in list is not null && SafeName.IsSafe(message.Topic.Agent.Value) ? list.Devices() : [])
            {
                Track(new(message.Topic.Agent, dataset, level));
            }
        }
    }

    private async Task ReadAllAsync(CancellationToken cancellationToken)
    {
        var names = new AgentNames(session, controller);
        foreach (var agent in Only is { } only ? [only] : await names.FindAsync(cancellationToken))
        {
            AddAgent(agent);
        }

        HasAllAgents = Only is not null || names.IsListed;
        while (true)
        {
            await ReadAsync(cancellationToken);
            _found.TrySetResult();
            await _added.WaitAsync(cancellationToken);
        }
    }

    // Ends when no topic is left, and no message has named a new one for a moment.
    private async Task ReadAsync(CancellationToken cancellationToken)
    {
        var held = new Queue<string[]>();
        try
        {
            do
            {
                while (TakeUnread() is { Length: > 0 } topics)
                {
                    held.Enqueue(topics);
                    await session.Control.SubscribeAsync(topics, cancellationToken);
                    if (held.Count > (session.Options.Profile.FewSubscriptions ? 1 : MaxRequestsHeld))
                    {
                        await session.Control.UnsubscribeAsync(held.Dequeue(), cancellationToken);
                    }
                }
            } while (await _added.WaitAsync(s_quiet, TimeProvider.System, cancellationToken));
        }
        finally
        {
            await session.Control.UnsubscribeAsync([.. held.SelectMany(static topics => topics)], CancellationToken.None);
        }
    }

    private void AddAgent(AgentId agent)
    {
        Add(session.Topics.Alive(agent));
        Add(session.Topics.Live(new(agent, string.Empty, string.Empty, LiveKind.Devices)));
    }

    private void AddDevice(DeviceId device)
    {
        foreach (var kind in s_kinds)
        {
            Add(session.Topics.Live(device.Topic(kind)));
        }
    }

    private void Add(string topic)
    {
        lock (_gate)
        {
            if (_known.Count < MaxTopics && _known.Add(topic))
            {
                _unread.Enqueue(topic);
                _added.Send();
            }
        }
    }

    private string[] TakeUnread()
    {
        lock (_gate)
        {
            return [.. Enumerable.Range(0, Math.Min(PerRequest, _unread.Count)).Select(_ => _unread.Dequeue())];
        }
    }
}
