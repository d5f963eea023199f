using FlameEdge.Agent.Running;
using FlameEdge.Cli.Output;
using FlameEdge.Rounds;
using FlameEdge.Running;
using FlameEdge.Tasklets;
using FlameEdge.Topology;
using Spectre.Console;

namespace FlameEdge.Cli.Running;

/// <summary>
/// Shows one line for each experiment on a terminal: the rounds with the latest score, and the workers of the open round.
/// </summary>
internal sealed class LiveProgress(JobPlan plan) : IJobObserver
{
    // Leaves room for the text in 80 columns.
    private const int BarWidth = 10;

    private readonly Dictionary<WorkerId, Bar> _bars = [];
    private readonly Lock _gate = new();
    private ProgressContext? _shown;

    private int Rounds => plan.Job.Rounds.Count;

    // The sites of a Canoe job have no rounds.
    private bool HasSites => plan.Job.Graph.Roles.Any(static role => role.Program == Programs.Site);

    /// <summary>Returns a function that shows a job's progress; null without a terminal if the run may wait for others.</summary>
    public static Func<Func<IJobObserver, Task>, Task>? On(TextWriter output, TextWriter error, RunRequest request, JobPlan plan)
    {
        return Terminal.IsInteractive(output) ? new LiveProgress(plan).RunAsync
            : request is { HasBroker: false, Workers: [], Telemetry: null } ? InLinesAsync
            : null;

        async Task InLinesAsync(Func<IJobObserver, Task> work)
        {
            using var progress = new WorkProgress(error, request.Time);
            await work(new LineProgress(progress.Beside(output), plan));
        }
    }

    private Task RunAsync(Func<IJobObserver, Task> work) =>
        AnsiConsole
            .Progress()
            .AutoClear(true)
            .Columns(
                new TaskDescriptionColumn { Alignment = Justify.Left },
                new ProgressBarColumn { Width = BarWidth },
                new ElapsedTimeColumn()
            )
            .StartAsync(context =>
            {
                _shown = context;
                foreach (var server in plan.Servers.Count > 0 ? plan.Servers : plan.Workers.Take(1))
                {
                    BarOf(server.Id);
                }

                return work(this);
            });

    private static void Write(string colour, string line) => AnsiConsole.MarkupLine($"[{colour}]{Terminal.Cell(line)}[/]");

    private string Name(WorkerId worker) => plan.Servers.Count > 1 ? $"{worker}: " : string.Empty;

    private string Text(WorkerId worker, RoundResult round) =>
        $"{Name(worker)}round {round.Round}/{Rounds}  {Figures.Score(plan.Job, round)}";

    // In a job with one experiment, all workers that report share one bar.
    private Bar BarOf(WorkerId worker)
    {
        lock (_gate)
        {
            var owner = plan.Servers.Count > 1 || _bars.Count == 0 ? worker : _bars.Keys.First();
            if (!_bars.TryGetValue(owner, out var bar))
            {
                // _shown is set before the work starts.
                var task = _shown!.AddTask(HasSites ? "the sites learn" : $"{Name(worker)}round 0/{Rounds}", maxValue: Math.Max(1, Rounds));
                bar = new(task.IsIndeterminate(HasSites));
                _bars[owner] = bar;
            }

            return bar;
        }
    }

    public void Say(WorkerId worker, string line) => Say($"{worker}: {line}");

    public void Say(string line) => Write("grey", line);

    public void RoundEnded(WorkerId worker, RoundResult round)
    {
        RoundScored(worker, round);
        foreach (var other in round.Verdicts.Where(verdict => verdict.Verdict is not Verdict.Counted).Take(5))
        {
            Write("yellow", $"round {round.Round}: {other.Worker} {other.Verdict}: {other.Reason}");
        }
    }

    public void RoundScored(WorkerId worker, RoundResult round) => BarOf(worker).ShowRound(round.Round, Terminal.Cell(Text(worker, round)));

    public void RoundProgress(WorkerId worker, int round, int present, int counted, int expected) =>
        BarOf(worker).ShowWorkers(round == 0 ? $"{present}/{expected} workers present" : $"{counted}/{expected} updates");

    public void JobEnded(WorkerId worker, JobEnd end)
    {
        if (end.Reason is not null)
        {
            Write(end is { State: "completed", Doubts: [] } ? "default" : "red", $"{end.State}: {end.Reason}");
        }
    }

    private sealed class Bar(ProgressTask task)
    {
        private string _round = task.Description;
        private string _workers = string.Empty;

        public void ShowRound(int number, string text)
        {
            task.Value = number;
            _round = text;
            ShowWorkers(_workers);
        }

        public void ShowWorkers(string text)
        {
            _workers = text;
            task.Description = $"{_round}  {text}";
        }
    }
}
