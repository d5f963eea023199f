using FlameEdge.Channels;
using FlameEdge.Diagnostics;
using FlameEdge.Topology;
using FlameEdge.Waiting;
using Microsoft.Extensions.Logging;

namespace FlameEdge.Mqtt.Sensors;

/// <summary>Reads the sensors of an agent's datasets at one broker, on as few connections as their filters allow. Thread-safe.</summary>
/// <param name="file">Keeps the filters of the lasting sessions; null to leave no session at the broker.</param>
internal sealed class SensorFeed(MqttOptions options, AgentId agent, TimeProvider time, ILogger logger, string? file = null)
    : IDatasetFeed,
        ICommandSender,
        IAsyncDisposable
{
    /// <summary>The connections for each kind of message. So many different filters can match one topic.</summary>
    public const int MaxConnections = 16;

    private static readonly TimeSpan s_lastingRefusal = TimeSpan.FromSeconds(15);
    private static readonly TimeSpan s_longestStop = TimeSpan.FromSeconds(2);

    private readonly Lock _gate = new();
    private readonly SensorSessions _sessions = new(file, logger);
    private readonly TaskGroup _tasks = new(FailureLog.Of(logger, "A connection for the sensors"));
    private volatile SensorConnection[] _connections = [];
    private volatile DatasetInbox[] _inboxes = [];

    /// <summary>Makes the first connection of a client.</summary>
    public Func<SideConnection, CancellationToken, Task> Start { get; init; } = static (connection, token) => connection.StartAsync(token);

    /// <summary>True to connect even without datasets, so that the broker is known to work.</summary>
    public bool AlwaysConnects { get; init; }

    /// <summary>Called when the sensors can be heard after a start or a loss.</summary>
    public Action<SensorGap>? Gap { get; set; }

    /// <summary>True while the messages of all datasets can arrive.</summary>
    public bool IsConnected =>
        _connections is var all && (all.Length > 0 || !AlwaysConnects) && Array.TrueForAll(all, static one => one.Link.IsConnected);

    /// <summary>The longest time since any byte came on a connection.</summary>
    public TimeSpan Quiet => _connections.Select(static one => one.Link.Quiet).DefaultIfEmpty().Max();

    /// <inheritdoc cref="SensorConnection.Fault"/>
    public string? Fault => _connections.Select(static one => one.Fault).OfType<string>().FirstOrDefault();

    /// <inheritdoc cref="MqttLink.RefusalOf"/>
    public string? Refusal =>
        _connections.Select(static one => one.Link.RefusalOf(s_lastingRefusal, static _ => true)).OfType<string>().FirstOrDefault();

    /// <summary>The bytes of all connections.</summary>
    public MqttTraffic Traffic => MqttTraffic.Sum(_connections.Select(static one => one.Link.Traffic));

    /// <inheritdoc cref="MqttConnection.Ping"/>
    public void Ping() => Array.ForEach(_connections, static one => one.Link.Ping());

    public void Plan(IReadOnlyList<FeedReader> readers)
    {
        lock (_gate)
        {
            var before = _inboxes;
            var started = _connections.Length;
            _inboxes = [.. before.Where(inbox => readers.Any(reader => IsSame(inbox.Reader, reader)))];

            // Those that a session knows come first, so that they get the connection with their backlog.
            foreach (var reader in readers.Where(reader => Find(reader) is null).OrderByDescending(IsInSession).ToList())
            {
                var former = Array.Find(before, inbox => (inbox.Reader.Name, inbox.Reader.Kind) == (reader.Name, reader.Kind));
                Place(new(reader, former?.Queue ?? new(null) { KeepsSmall = reader.Kind == FeedKind.Media }));
            }

            var unused = SuffixesOf(FeedKind.Readings)
                .Where((suffix, at) => _sessions.Of(suffix).Length > 0 || (at == 0 && AlwaysConnects));
            unused.ToList().ForEach(suffix => Open(suffix, FeedKind.Readings));
            Route();
            Array.ForEach([.. before.Where(old => !Array.Exists(_inboxes, inbox => inbox.Queue == old.Queue))], static old => old.Close());

            // A backlog comes as soon as the connection is there, so all its readers must be known by then.
            Array.ForEach(_connections[started..], connection => _tasks.AddOnPool(token => Start(connection, token)));
        }
    }

    public IAsyncEnumerable<TopicMessage> WatchAsync(FeedReader reader, CancellationToken cancellationToken)
    {
        lock (_gate)
        {
            var inbox = Find(reader)
                ?? throw new ChannelException(
                    $"the filters of '{reader.Name}' overlap those of {MaxConnections} other datasets; give them equal or separate filters"
                );
            if (inbox.Queue.Reader.Completion.IsCompleted)
            {
                inbox.Reopen();
                Route();
            }

            return inbox.ReadAsync(cancellationToken);
        }
    }

    public Task SendAsync(string topic, ReadOnlyMemory<byte> payload, CancellationToken cancellationToken) =>
        _connections is [var first, ..] ? first.Commands.SendAsync(topic, payload, cancellationToken) : Task.CompletedTask;

    /// <summary>Takes no further messages, and lets the datasets read those that have come.</summary>
    public async Task StopAsync()
    {
        Array.ForEach(_connections, static one => one.Stop());
        await Deadline.TryAsync(
            s_longestStop,
            time,
            token => Task.WhenAll(_inboxes.Select(inbox => inbox.WaitUntilReadAsync(token))),
            CancellationToken.None
        );
    }

    public async ValueTask DisposeAsync()
    {
        await _tasks.DisposeAsync();
        await Task.WhenAll(_connections.Select(static one => one.DisposeAsync().AsTask()));
    }

    private static bool IsSame(FeedReader one, FeedReader other) =>
        (one.Name, one.Kind) == (other.Name, other.Kind) && one.Filters.SequenceEqual(other.Filters);

    private DatasetInbox? Find(FeedReader reader) => Array.Find(_inboxes, inbox => IsSame(inbox.Reader, reader));

    private bool IsInSession(FeedReader reader) =>
        SuffixesOf(reader.Kind).Any(suffix => _sessions.Of(suffix).Intersect(reader.Filters).Any());

    private IEnumerable<string> SuffixesOf(FeedKind kind)
    {
        var name = (options.Run is { } run ? $"{run}_" : string.Empty) + (kind == FeedKind.Readings ? "sensors" : "bursts");
        return Enumerable.Range(1, MaxConnections).Select(number => number == 1 ? name : $"{name}{number}");
    }

    // A dataset that finds no connection gets no inbox.
    private void Place(DatasetInbox inbox)
    {
        foreach (var part in FilterPlan.PartsOf(inbox.Reader.Filters, options.Profile.ExactRetained))
        {
            var suffix = SuffixesOf(inbox.Reader.Kind)
                .OrderByDescending(one => _sessions.Of(one).Intersect(part).Count())
                .FirstOrDefault(one => FilterPlan.Fit(part, FiltersOf(one)));
            if (suffix is null)
            {
                return;
            }

            inbox.Parts.Add((Open(suffix, inbox.Reader.Kind), part));
        }

        _inboxes = [.. _inboxes, inbox];

        IEnumerable<string> FiltersOf(string suffix) =>
            _inboxes
                .Append(inbox)
                .SelectMany(static one => one.Parts)
                .Where(one => one.Connection.Suffix == suffix)
                .SelectMany(static one => one.Filters);
    }

    private SensorConnection Open(string suffix, FeedKind kind)
    {
        if (Array.Find(_connections, one => one.Suffix == suffix) is { } known)
        {
            return known;
        }

        // Each connection has a copy of the options, because it chooses its own node of a cluster.
        var isLasting = kind == FeedKind.Readings && file is not null && options.KeepsSession;
        var connection = new SensorConnection(options.Copy(), agent, suffix, isLasting, _sessions, time, logger)
        {
            Gap = _connections.Length == 0 ? gap => Gap?.Invoke(gap) : null,
        };
        _connections = [.. _connections, connection];
        return connection;
    }

    private void Route() =>
        Array.ForEach(_connections, connection => connection.Use(_inboxes.SelectMany(inbox => inbox.RoutesOf(connection))));
}
