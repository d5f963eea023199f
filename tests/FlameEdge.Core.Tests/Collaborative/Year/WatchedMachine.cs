using FlameEdge.Models;
using FlameEdge.Models.Description;
using FlameEdge.Telemetry;
using FlameEdge.Topology;

namespace FlameEdge.Tests.Collaborative.Year;

/// <summary>A machine, the site that learns from it, and people who say up to two days later what it did.</summary>
internal sealed class WatchedMachine(Climate climate, ulong seed, int number, int firstWindow) : IFollowedDatasets, IDescribedDatasets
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
    private readonly Machine _machine = new(climate, seed, number, firstWindow - Past);
    private readonly PortableRandom _people = new(seed, 200, (ulong)number);
    private readonly PriorityQueue<(string Class, List<float[]> Windows), int> _answers = new();
    private readonly Dictionary<string, int> _told = new(StringComparer.Ordinal);
    private readonly List<AnsweredWindows> _kept = [];
    private readonly Queue<(int Number, float[] Values)> _usual = [];
    private List<float[]> _shown = [];
    private IWindowLearner? _learner;
    private int _past = Past;
    private int _windows;

    /// <summary>The names of a window's values.</summary>
    public static IReadOnlyList<string> Values => s_form.Values;

    /// <summary>Windows so far, and those that the site named rightly.</summary>
    public (int Of, int Right) Named { get; private set; }

    /// <summary>The share of windows that the site named rightly.</summary>
    public double Accuracy => (double)Named.Right / Named.Of;

    /// <summary>The next window comes.</summary>
    public void Show()
    {
        Assert.NotNull(_learner);
        var before = _machine.Doing;
        var window = _machine.Next();
        if (_machine.HasChanged && _shown.Count > 0)
        {
            if (_people.Below(2) == 0)
            {
                _answers.Enqueue((Climate.Classes[before], _shown), _windows + _people.Below(2 * Machine.Day));
            }

            _shown = [];
        }

        _windows++;
        if (_shown.Count < MostOfAnswer)
        {
            _shown.Add(window);
        }

        _learner.See(Device, window);
        Named = (Named.Of + 1, Named.Right + (_learner.Name(Device, window)?.Class == Climate.Classes[_machine.Doing] ? 1 : 0));
        Remember(window);
    }

    public Task FollowAsync(DatasetSpec dataset, IWindowLearner? learner, bool withPast, CancellationToken cancellationToken)
    {
        _learner = learner;
        if (learner is not null)
        {
            Assert.Equal(_past == Past, withPast);
            learner.Begin(s_form);
            TellPast();
            learner.Learn(_kept);
            TellUsual();
        }

        return Task.CompletedTask;
    }

    public Task<string?> AddClassAsync(DatasetSpec dataset, string name, CancellationToken cancellationToken) =>
        Task.FromResult<string?>(null);

    public Task PassAnswersAsync(DatasetSpec dataset, CancellationToken cancellationToken)
    {
        if (_windows > 0)
        {
            TellPast(); // The rest, once the first part is learned.
        }

        while (_learner is not null && _answers.TryPeek(out var answer, out var due) && due <= _windows)
        {
            _answers.Dequeue();
            var number = _told[answer.Class] = _told.GetValueOrDefault(answer.Class) + 1;
            _kept.RemoveAll(older => older.Class == answer.Class && older.Number <= number - AnswersOfClass);
            _kept.Add(new(Device, answer.Class, number, answer.Windows));
            _learner.Learn(_kept);
        }

        return Task.CompletedTask;
    }

    // The machine has two healthy modes, idle and running. Its faults have alarms, so they are not usual.
    private void Remember(float[] window)
    {
        if (_machine.Doing < 2 && _windows % UsualEvery == 0)
        {
            _usual.Enqueue((_windows, window));
        }

        while (_usual.TryPeek(out var oldest) && _windows - oldest.Number > 7 * Machine.Day)
        {
            _usual.Dequeue();
        }

        if (_windows % Machine.Day == 0)
        {
            TellUsual();
        }
    }

    private void TellUsual() =>
        _learner!.SetUsual(Device, [.. _usual.Select(one => new UsualWindow(one.Values, IsOld: _windows - one.Number > 6))]); // It follows.

    private void TellPast()
    {
        for (var row = 0; row < AtOnce && _past > 0; row++, _past--)
        {
            var window = _machine.Next();
            _learner!.Learn(Device, window, Climate.Classes[_machine.Doing]); // Only told while it follows.
        }
    }

    // A live site only follows its dataset.
    Task<DataReport?> IDescribedDatasets.SurveyAsync(DatasetSpec dataset, CancellationToken cancellationToken) =>
        throw new NotSupportedException();

    Task<DescribedRows> IDescribedDatasets.LoadAsync(
        DatasetSpec dataset,
        DataDescription? description,
        CancellationToken cancellationToken
    ) => throw new NotSupportedException();

    Task<DataDescription> IDescribedDatasets.CompleteAsync(
        DatasetSpec dataset,
        DataDescription description,
        CancellationToken cancellationToken
    ) => throw new NotSupportedException();
}
