using System.Collections.Concurrent;
using System.Runtime.CompilerServices;
using System.Threading.Channels;
using FlameEdge.Channels;
using FlameEdge.Waiting;

namespace FlameEdge.Client.Devices;

/// <summary>
/// Streams the alarms of all agents with monitors. It takes them from the journals. The devices' messages only show when to ask, so a lost
/// message delays an alarm and does not lose it.
/// </summary>
/// <param name="devices">Finds the agents, and shows their changes.</param>
/// <param name="isConnected">Returns true while this client has its broker.</param>
/// <param name="timeout">The longest wait for an agent's next page.</param>
internal sealed class FleetAlarms(ILiveBoard live, LiveFeed devices, Func<bool> isConnected, TimeSpan timeout, TimeProvider time)
{
    // Each reading takes two subscriptions, and AWS IoT Core allows a client 50. This also bounds the entries in memory.
    private const int AtOnce = 8;
    private const int Capacity = 256;

    // An agent's alarms about itself change no device.
    private static readonly TimeSpan s_askAgain = TimeSpan.FromMinutes(1);

    // The devices of a large site change many times a second, and one request covers them all.
    private static readonly TimeSpan s_leastPause = TimeSpan.FromMilliseconds(250);
    private static readonly TimeSpan s_checkConnection = TimeSpan.FromMilliseconds(500);

    private readonly Channel<AlarmChange> _changes = Channel.CreateBounded<AlarmChange>(Capacity);
    private readonly ConcurrentDictionary<string, Followed> _agents = new(StringComparer.Ordinal);

    /// <summary>Streams until cancelled. The changes of each agent are in order. Call it only once.</summary>
    /// <exception cref="Diagnostics.ChannelException">The broker does not let this program read.</exception>
    public async IAsyncEnumerable<AlarmChange> WatchAsync(
        DateTimeOffset since,
        [EnumeratorCancellation] CancellationToken cancellationToken
    )
    {
        using var places = new SemaphoreSlim(AtOnce);
        await using var tasks = new TaskGroup(error => _changes.Writer.TryComplete(error), cancellationToken);
        tasks.Add(WatchConnectionAsync);
        tasks.Add(token => FindAgentsAsync(agent => tasks.Add(stopping => FollowAsync(agent, since, places, stopping)), token));
        await foreach (var change in _changes.Reader.ReadAllAsync(cancellationToken))
        {
            yield return change;
        }
    }

    // It changes with each beginning, change and end of an alarm, and not with the device's values.
    private static int SignOf(DeviceReading device)
    {
        var state = device.State?.Value;
        return HashCode.Combine(device.Alarm?.Json.GetRawText(), state?.Alarm, state?.Since, state?.Text, state?.Incident, device.IsLost);
    }

    private async Task FindAgentsAsync(Action<Followed> follow, CancellationToken cancellationToken)
    {
        var signs = new Dictionary<DeviceId, int>();
        await foreach (var changed in devices.WatchAsync(cancellationToken))
        {
            // An agent that refuses to send its journal does that as a device of the dataset 'all'.
            foreach (var device in changed.Where(static device => device is not { Id.Dataset: LiveTopic.All, State: null }))
            {
                var isNew = !_agents.ContainsKey(device.Id.Agent.Value);
                var agent = _agents.GetOrAdd(device.Id.Agent.Value, static name => new(name));
                agent.IsLost = device.IsLost;
                agent.HasPosted = true;
                var sign = SignOf(device);
                if (!signs.Remove(device.Id, out var before) || before != sign)
                {
                    agent.Wakeup.Send();
                }

                if (device.Condition != DeviceCondition.Gone)
                {
                    signs[device.Id] = sign;
                }

                if (isNew)
                {
                    follow(agent);
                }
            }
        }
    }

    // An alarm that began and ended while this client was away may have left no trace in the retained messages.
    private async Task WatchConnectionAsync(CancellationToken cancellationToken)
    {
        var wasConnected = true;
        while (true)
        {
            await Task.Delay(s_checkConnection, time, cancellationToken);
            var isBack = isConnected();
            foreach (var agent in isBack && !wasConnected ? _agents.Values : [])
            {
                agent.Wakeup.Send();
            }

            wasConnected = isBack;
        }
    }

    private async Task FollowAsync(Followed agent, DateTimeOffset since, SemaphoreSlim places, CancellationToken cancellationToken)
    {
        var journal = new JournalFollower(agent.Name, since, ReadAsync, time);
        while (true)
        {
            // The broker would queue the requests for an agent that is switched off, and might then drop people's answers.
            if (!await agent.Wakeup.WaitAsync(s_askAgain, time, cancellationToken) && journal.IsDelayed && !agent.HasPosted)
            {
                continue;
            }

            agent.HasPosted = false;
            await places.WaitAsync(cancellationToken);
            try
            {
                foreach (var change in await journal.ReadAsync(agent.IsLost, cancellationToken))
                {
                    await _changes.Writer.WriteAsync(change, cancellationToken);
                }
            }
            finally
            {
                places.Release();
            }

            await Task.Delay(s_leastPause, time, cancellationToken);
        }

        Task<JournalReading> ReadAsync(TimeSpan length, int most, long? known, CancellationToken token) =>
            new JournalReader(live, FleetJournal.Of(agent.Name), timeout, time) { Known = known }.ReadAsync(length, most, token);
    }

    private sealed class Followed(string name)
    {
        private volatile bool _isLost;
        private volatile bool _hasPosted;

        public string Name => name;

        public Wakeup Wakeup { get; } = new();

        public bool IsLost
        {
            get => _isLost;
            set => _isLost = value;
        }

        /// <summary>True if a message of the agent has come since the last request.</summary>
        public bool HasPosted
        {
            get => _hasPosted;
            set => _hasPosted = value;
        }
    }
}
