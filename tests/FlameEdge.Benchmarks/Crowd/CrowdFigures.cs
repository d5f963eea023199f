using System.Diagnostics;
using System.Globalization;
using System.Threading.Channels;
using FlameEdge.Benchmarks.Rounds;
using FlameEdge.RoundWorker;
using FlameEdge.Testing;

namespace FlameEdge.Benchmarks.Crowd;

/// <summary>Measures what an agent costs. Broker, controller and agents are processes of their own, so each has its own figures.</summary>
/// <remarks>The job pauses after each round. Placement is all up to the end of the first round, without the cost of a round.</remarks>
internal sealed class CrowdFigures(int agents, string? native, LoopbackBroker broker, string folder, TextWriter output) : IDisposable
{
    private const int AgentsInProcess = 250;
    private const int Rounds = 5;
    private const int IdleSeconds = 20;
    private const int SettlingSeconds = 3;
    private const int BeatsInMinute = 6;
    private const int JoiningSeconds = 6;

    // Groups of 25 trainers have an aggregator each, and one more is above these.
    private const string Job = """
        { "job": "crowd",
          "topology": { "roles": [ { "name": "trainer", "isDataConsumer": true }, { "name": "middle" }, { "name": "top" } ],
            "channels": [ { "name": "leaves", "pair": [ "trainer", "middle" ], "groupBy": { "label": "group" } },
                          { "name": "trunk", "pair": [ "middle", "top" ] } ] },
          "datasets": [ { "name": "rows", "onBoard": "rows-*" } ], "model": { "kind": "softmax", "input": [ 8 ], "classes": 2 },
          "rounds": { "count": 100, "quorum": "80%", "deadline": "1m", "patience": "5m" }, "fleet": { "lease": "1m", "deadline": "15m" } }
        """;

    private readonly Channel<(CrowdProcess From, string Line)> _lines = Channel.CreateUnbounded<(CrowdProcess, string)>();
    private readonly BrokerMeter _meter = new(broker.Port);
    private readonly CrowdProcess _controller = CrowdProcess.OfMode([
        "crowd-controller",
        broker.Address,
        Path.Combine(folder, "controller"),
    ]);
    private readonly List<CrowdProcess> _crowds = [];
    private readonly List<string> _notes = [];
    private CrowdProcess? _top;

    /// <summary>Prints the figures for so many agents. Needs mosquitto and its clients.</summary>
    public static async Task RunAsync(int agents, string? native, TextWriter output)
    {
        ArgumentOutOfRangeException.ThrowIfLessThan(agents, 1);
        using var folder = new TemporaryFolder();
        using var broker = await LoopbackBroker.StartAsync(folder.Path, "sys_interval 1");
        using var figures = new CrowdFigures(agents, native, broker, folder.Path, output);
        await figures.MeasureAsync();
    }

    public void Dispose()
    {
        _crowds.ForEach(static crowd => crowd.Dispose());
        _controller.Dispose();
        _meter.Dispose();
    }

    private static double SecondsSince(long start) => TimeProvider.System.GetElapsedTime(start).TotalSeconds;

    private async Task MeasureAsync()
    {
        await output.WriteLineAsync($"| {agents} agents | messages in | out | kB in | out | CPU ms: controller | broker | agents |");
        await output.WriteLineAsync("|---|--:|--:|--:|--:|--:|--:|--:|");
        var empty = await ReadAsync(2 * SettlingSeconds);
        var joined = await JoinAsync();
        var waited = await ReadAsync(IdleSeconds);
        var idle = waited.Less(joined);
        Print("joining, an agent", joined.Less(empty).Beyond(idle).Per(agents));
        Print("an idle minute, an agent", idle.Per(idle.Beats / BeatsInMinute));

        var placed = await PlaceAsync();
        var learned = await LearnAsync();
        var round = learned.Less(placed).Beyond(idle).Per(Rounds);
        Print("placement, an agent", placed.Less(waited).Beyond(idle).Less(round).Per(agents));
        Print("a round, an agent", round.Per(agents));
        NoteMemory();

        Print("a device that joins the job, in all", (await AddDeviceAsync()).Less(learned).Beyond(idle));
        await output.WriteLineAsync($"\n{string.Join('\n', _notes)}");
    }

    private async Task<CrowdUse> JoinAsync()
    {
        var start = TimeProvider.System.GetTimestamp();

        // The first agent joins last, when the job runs.
        foreach (var numbers in Enumerable.Range(1, agents).Chunk(AgentsInProcess))
        {
            _crowds.Add(StartAgents(numbers[0], numbers.Length));
        }

        for (var count = 0; count < agents; count++)
        {
            await NextAsync("joined");
        }

        Note($"all have joined after {SecondsSince(start):0.0} s");
        return await ReadAsync(SettlingSeconds);
    }

    private async Task<CrowdUse> PlaceAsync()
    {
        var start = TimeProvider.System.GetTimestamp();
        string[] submission = ["-p", $"{broker.Port}", "-t", "flameedge/job/crowd/desk/desired", "-m", Job];
        using var client = Process.Start("mosquitto_pub", submission);
        (_top, _) = await NextAsync("round");
        var ended = SecondsSince(start);
        await Eventually.HoldsAsync(() => _meter.RunningSince != 0);
        var running = TimeProvider.System.GetElapsedTime(start, _meter.RunningSince).TotalSeconds;
        Note($"after the submission, all workers run in {running:0.0} s, and the first round ends in {ended:0.0} s");
        return await ReadAsync(SettlingSeconds);
    }

    private async Task<CrowdUse> LearnAsync()
    {
        List<(double Seconds, string Counted)> rounds = [];
        while (rounds.Count < Rounds)
        {
            rounds.Add(await RoundAsync());
        }

        var median = rounds.Order().ElementAt(Rounds / 2);
        Note($"a round takes {median.Seconds:0.00} s, the median of {Rounds}, and counts {median.Counted} workers");
        return await ReadAsync(SettlingSeconds);
    }

    // The processor time of the new process is that of its start, and is left out.
    private async Task<CrowdUse> AddDeviceAsync()
    {
        using var device = StartAgents(0, 1);
        await NextAsync("joined");
        var use = await ReadAsync(JoiningSeconds);
        Note($"with the new device, a round counts {(await RoundAsync()).Counted} workers");
        return use;
    }

    private async Task<(double Seconds, string Counted)> RoundAsync()
    {
        var start = TimeProvider.System.GetTimestamp();
        _top?.Continue();
        var (_, line) = await NextAsync("round");
        return (SecondsSince(start), line.Split(' ')[1]);
    }

    private void NoteMemory()
    {
        static double Megabytes(int process) => CrowdProcess.ResidentBytesOf(process) / 1e6;
        var each = _crowds.Sum(static crowd => Megabytes(crowd.Id)) / agents;
        Note($"resident: {each:0.00} MB an agent, controller {Megabytes(_controller.Id):0} MB, broker {Megabytes(broker.ProcessId):0} MB");
    }

    private CrowdProcess StartAgents(int first, int count) =>
        CrowdProcess.OfMode(["crowd", broker.Address, $"{first}", $"{count}", folder, "paced"], _lines.Writer, native);

    private async Task<(CrowdProcess From, string Line)> NextAsync(string word)
    {
        using var patience = new CancellationTokenSource(Eventually.Limit, TimeProvider.System);
        var next = await _lines.Reader.ReadAsync(patience.Token);
        return next.Line.StartsWith(word, StringComparison.Ordinal)
            ? next
            : throw new InvalidOperationException($"a process of agents ended or printed '{next.Line}' in place of '{word}'");
    }

    private async Task<CrowdUse> ReadAsync(int seconds) =>
        await _meter.ReadAsync(seconds) with
        {
            Controller = ProcessUse.CpuSecondsOf(_controller.Id),
            Broker = ProcessUse.CpuSecondsOf(broker.ProcessId),
            Agents = _crowds.Sum(static crowd => ProcessUse.CpuSecondsOf(crowd.Id)),
        };

    private void Note(FormattableString line) => _notes.Add($"- {FormattableString.Invariant(line)}");

    private void Print(string what, CrowdUse use)
    {
        double[] figures =
        [
            use.MessagesIn,
            use.MessagesOut,
            use.BytesIn / 1e3,
            use.BytesOut / 1e3,
            use.Controller * 1e3,
            use.Broker * 1e3,
            use.Agents * 1e3,
        ];

        // A difference below zero is noise.
        var cells = figures.Select(static one => one < 0 ? "?" : one.ToString("0.00", CultureInfo.InvariantCulture));
        output.WriteLine($"| {what} | {string.Join(" | ", cells)} |");
    }
}
