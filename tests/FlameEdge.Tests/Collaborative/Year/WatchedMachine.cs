using FlameEdge.Models;
using FlameEdge.Telemetry;
using FlameEdge.Topology;

namespace FlameEdge.Tests.Collaborative.Year;

/// <summary>A machine, the site that learns from it, and people who say up to two days later what it did.</summary>
internal sealed class WatchedMachine(Climate climate, ulong seed, int number, int firstWindow) : IFollowedDatasets
{
    // As many labelled windows from before fill a site's bounded stores: from then on growth is a leak.
    private const int Past = 8192;
    private const int AtOnce = 4096;
    private const int MostOfAnswer = 24;
    private const string Device = "all";

    // An agent keeps 200 rows of each class's answers, and windows of seven days.
    private const int AnswersOfClass = 8;
    private const int UsualEvery = 4;
    private static readonly RowForm s_form = new([.. Enumerable.Range(0, Climate.Values).Select(static value => $"value-{value}")], "");
    private readonly Machine machine = new(climate, seed, number, firstWindow - Past);
    private readonly PortableRandom people = new(seed, 200, (ulong)number);
    private readonly PriorityQueue<(string Class, List<float[]> Windows), int> answers = new();
    private readonly Dictionary<string, int> told = new(StringComparer.Ordinal);
    private readonly List<AnsweredWindows> kept = [];
    private readonly Queue<(int Number, float[] Values)> usual = [];
    private List<float[]> shown = [];
    private IWindowLearner? learner;
    private int past = Past;
    private int windows;

    /// <summary>The names of a window's values.</summary>
    public static IReadOnlyList<string> Values => s_form.Values;

    /// <summary>Windows so far, and those that the site named rightly.</summary>
    public (int Of, int Right) Named { get; private set; }

    /// <summary>The share of windows that the site named rightly.</summary>
    public double Accuracy => (double)Named.Right / Named.Of;

    /// <summary>The next window comes.</summary>
    public void Show()
    {
        Assert.NotNull(learner);
        var before = machine.Doing;
        var window = machine.Next();
        if (machine.HasChanged && shown.Count > 0)
        {
            if (people.Below(2) == 0)
            {
                answers.Enqueue((Climate.Classes[before], shown), windows + people.Below(2 * Machine.Day));
            }

            shown = [];
        }

        windows++;
        if (shown.Count < MostOfAnswer)
        {
            shown.Add(window);
        }

        learner.See(Device, window);
        Named = (Named.Of + 1, Named.Right + (learner.Name(Device, window)?.Class == Climate.Classes[machine.Doing] ? 1 : 0));
        Remember(window);
    }

    public Task FollowAsync(DatasetSpec dataset, IWindowLearner? learner, bool withPast, CancellationToken cancellationToken)
    {
        this.learner = learner;
        if (learner is not null)
        {
            Assert.Equal(past == Past, withPast);
            learner.Begin(s_form);
            TellPast();
            learner.Learn(kept);
            TellUsual();
        }

        return Task.CompletedTask;
    }

    public Task<string?> AddClassAsync(DatasetSpec dataset, string name, CancellationToken cancellationToken) =>
        Task.FromResult<string?>(null);

    public Task TellAnswersAsync(DatasetSpec dataset, CancellationToken cancellationToken)
    {
        if (windows > 0)
        {
            TellPast(); // The rest, once the first part is learned.
        }

        while (learner is not null && answers.TryPeek(out var answer, out var due) && due <= windows)
        {
            answers.Dequeue();
            var number = told[answer.Class] = told.GetValueOrDefault(answer.Class) + 1;
            kept.RemoveAll(older => older.Class == answer.Class && older.Number <= number - AnswersOfClass);
            kept.Add(new(Device, answer.Class, number, answer.Windows));
            learner.Learn(kept);
        }

        return Task.CompletedTask;
    }

    // The machine has two healthy modes, idle and running. Its faults have alarms, so they are not usual.
    private void Remember(float[] window)
    {
        if (machine.Doing < 2 && windows % UsualEvery == 0)
        {
            usual.Enqueue((windows, window));
        }

        while (usual.TryPeek(out var oldest) && windows - oldest.Number > 7 * Machine.Day)
        {
            usual.Dequeue();
        }

        if (windows % Machine.Day == 0)
        {
            TellUsual();
        }
    }

    private void TellUsual() =>
        learner!.SetUsual(Device, [.. usual.Select(one => new UsualWindow(one.Values, IsOld: windows - one.Number > 6))]); // It follows.

    private void TellPast()
    {
        for (var row = 0; row < AtOnce && past > 0; row++, past--)
        {
            var window = machine.Next();
            learner!.Learn(Device, window, Climate.Classes[machine.Doing]); // Only told while it follows.
        }
    }
}
