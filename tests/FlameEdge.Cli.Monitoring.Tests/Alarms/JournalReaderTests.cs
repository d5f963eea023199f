using System.Threading.Channels;
using FlameEdge.Channels;
using FlameEdge.Client.Devices;
using FlameEdge.Live;
using FlameEdge.Live.Devices;
using FlameEdge.Live.Journal;
using FlameEdge.Live.Running;
using FlameEdge.State;
using FlameEdge.Testing;
using FlameEdge.Topology;

namespace FlameEdge.Cli.Tests.Alarms;

/// <summary>A client and an agent's journal on a line that loses and repeats messages.</summary>
[Collection(VirtualClock.Alone)]
public sealed class JournalReaderTests
{
    private const int Entries = 6000;
    private readonly VirtualClock _time = new();
    private readonly Line _line = new();

    private static CancellationToken Stop => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Lost_and_repeated_messages_change_nothing()
    {
        _line.CopiesOf = static number => number is 1 or 5 ? 0 : 1 + (number % 2);

        var reading = await ReadAsync(JournalReader.All);

        Assert.Equal(Enumerable.Range(0, Entries).Reverse(), reading.Entries.Select(static entry => (int)entry.Number));
        Assert.True(reading is { Problem: null, HasMore: false, IsAnswered: true });
    }

    [Fact]
    public async Task A_reader_gets_only_the_newest_entries_that_it_wants() =>
        Assert.True(await ReadAsync(2) is { Entries: [{ Number: Entries - 1 }, _], HasMore: true, Problem: null });

    [Fact]
    public async Task An_agent_that_stops_midway_is_named_and_its_first_pages_are_kept()
    {
        _line.CopiesOf = static number => number < 4 ? 1 : 0;

        var reading = await ReadAsync(JournalReader.All);

        Assert.StartsWith(
            $"did not answer within 10 s after its newest {reading.Entries.Count} entries",
            reading.Problem,
            StringComparison.Ordinal
        );
    }

    [Fact]
    public async Task A_policy_without_history_keeps_the_journal_on_the_gateway()
    {
        var reading = await ReadAsync(JournalReader.All, sendsHistory: false);

        Assert.Empty(reading.Entries);
        Assert.EndsWith(DeviceCommands.HistoryIsOff, reading.Problem, StringComparison.Ordinal);
    }

    private async Task<JournalReading> ReadAsync(int most, bool sendsHistory = true)
    {
        await using var state = new MemoryStateStore();
        var journal = new AgentJournal(state, _time);
        journal.Add([.. Enumerable.Repeat(new JournalEntry("note", "x") { Time = _time.GetUtcNow() }, Entries)]);
        await journal.CommitAsync([], Stop);
        await journal.TidyAsync(Stop);
        var host = new MonitorHost
        {
            Agent = new("gw"),
            Board = _line,
            State = state,
            DataFolder = ".",
            Open = static (_, _, _, _) => throw new InvalidOperationException("the test has no model files"),
            IsListening = static () => true,
            Refuse = static (_, _, _) => Task.CompletedTask,
            Tell = static _ => { },
            SendsHistory = sendsHistory,
            Time = _time,
        };
        var replies = new JournalReplies(journal, host);
        await using var listening = new BackgroundLoop(new RequestListener(host, static () => [], Task.CompletedTask, replies).RunAsync);
        await using var replying = new BackgroundLoop(replies.RunAsync);
        var reader = new JournalReader(_line, FleetJournal.Of("gw"), TimeSpan.FromSeconds(10), _time);
        return await _time.RunAsync(reader.ReadAsync(TimeSpan.FromDays(7), most, Stop));
    }

    private sealed class Line : ILiveBoard
    {
        private readonly Channel<LiveMessage> _commands = Channel.CreateBounded<LiveMessage>(1000);
        private readonly Channel<LiveMessage> _replies = Channel.CreateBounded<LiveMessage>(1000);
        private int _count;

        /// <summary>How often the message with this number arrives.</summary>
        public Func<int, int> CopiesOf { get; set; } = static _ => 1;

        public async Task PostAsync(LiveTopic topic, ReadOnlyMemory<byte> payload, CancellationToken cancellationToken)
        {
            for (var copies = CopiesOf(Interlocked.Increment(ref _count)); copies > 0; copies--)
            {
                await (topic.Kind == LiveKind.Command ? _commands : _replies).Writer.WriteAsync(new(topic, payload), cancellationToken);
            }
        }

        public Task ClearAsync(LiveTopic topic, CancellationToken cancellationToken) => Task.CompletedTask;

        public IAsyncEnumerable<LiveMessage> WatchAsync(
            AgentId? agent,
            IReadOnlyList<LiveKind> kinds,
            CancellationToken cancellationToken
        ) => (kinds.Contains(LiveKind.Command) ? _commands : _replies).Reader.ReadAllAsync(cancellationToken);

        public string TextOf(LiveTopic topic) => $"{topic}";

        public string AliveTextOf(AgentId agent) => agent.Value;
    }
}
