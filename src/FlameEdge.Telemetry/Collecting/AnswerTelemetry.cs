using System.Runtime.InteropServices;
using FlameEdge.Diagnostics;
using FlameEdge.JobFile.Reading;
using FlameEdge.Models.Telemetry;
using FlameEdge.State;

namespace FlameEdge.Telemetry.Collecting;

/// <summary>Combines the rows that people have labelled with those of a reservoir. Not thread-safe.</summary>
internal sealed class AnswerTelemetry(IStateStore state, TelemetrySettings settings)
{
    private readonly AnswerRows _people = new(state, settings.Name, RowForm.Of(settings));
    private readonly AnswerRows _watched = new(state, settings.Name, RowForm.Of(settings.Watched()));
    private IReadOnlyList<int> _counts = [];
    private long? _countedAt;
    private (IWindowLearner Learner, long At, int Version)? _passed;

    /// <summary>
    /// The rows that people have labelled, followed by the reservoir's. The reservoir's copies of labelled rows are left out, so that the
    /// person's label counts and held-out rows are not learned.
    /// </summary>
    public async Task<TelemetryRow[]> JoinAsync(TelemetryRow[] kept, IReadOnlyList<string> classes, CancellationToken cancellationToken)
    {
        var learned = await _people.LearnedAsync(cancellationToken);
        var held = await _people.HeldAsideAsync(cancellationToken);
        if (learned.Count + held.Count == 0)
        {
            return kept;
        }

        var judged = learned.Concat(held).Select(static row => KeyOf(row.Values)).ToHashSet(StringComparer.Ordinal);
        return [.. RowsOf(learned, classes), .. kept.Where(row => !judged.Contains(KeyOf(row.Features)))];
    }

    /// <summary>How many rows of each class people have added. The disk is read after new answers only.</summary>
    public async Task<IReadOnlyList<int>> CountAsync(
        IReadOnlyList<string> classes,
        IWindowObserver? observer,
        CancellationToken cancellationToken
    )
    {
        var answeredAt = observer?.AnsweredAt ?? 0;
        if (_countedAt == answeredAt && _counts.Count == classes.Count)
        {
            return _counts;
        }

        try
        {
            var labels = RowsOf(await _people.LearnedAsync(cancellationToken), classes).CountBy(static row => row.Label).ToDictionary();
            _counts = [.. classes.Select((_, label) => labels.GetValueOrDefault(label))];
            _countedAt = answeredAt;
        }
        catch (StateException)
        {
            // A failure to count must not stop the agent. The next call tries again.
        }

        return _counts;
    }

    /// <summary>Hands a learner all answers. The disk is read after new answers and corrections only.</summary>
    public async Task PassAnswersAsync(
        IWindowLearner learner,
        AddedClasses added,
        IWindowObserver? observer,
        CancellationToken cancellationToken
    )
    {
        var answeredAt = observer?.AnsweredAt ?? 0;
        var version = added.Version;
        if (_passed == (learner, answeredAt, version))
        {
            return;
        }

        using var held = await added.Answers.EnterAsync(cancellationToken);
        var classes = added.After(settings.Classes);
        var takenBack = (await _people.LoadAsync(cancellationToken)).TakenBack ?? [];
        var answers = await _watched.AllAsync(cancellationToken);
        learner.Correct(new(added.Changes, takenBack) { Named = settings.Classes, HasLabel = settings.Label.IsGiven });
        var labelOf = LabelsOf(classes);
        learner.Learn([.. answers.Select(answer => labelOf(answer.Class) is { } label ? answer with { Class = classes[label] } : answer)]);
        _passed = (learner, answeredAt, version);
    }

    private static string KeyOf(float[] values) => Convert.ToBase64String(MemoryMarshal.AsBytes(values.AsSpan()));

    // A class that the dataset no longer names is left out.
    private static IEnumerable<TelemetryRow> RowsOf(IReadOnlyList<LabelledRow> rows, IReadOnlyList<string> classes)
    {
        var labelOf = LabelsOf(classes);
        return rows.Select(row => labelOf(row.Class) is { } label ? new TelemetryRow(row.Values, label) { Recording = row.Time } : null)
            .OfType<TelemetryRow>();
    }

    private static Func<string, int?> LabelsOf(IReadOnlyList<string> classes)
    {
        List<string> composed = [.. classes.Select(ComposedText.Of)];
        return name => composed.IndexOf(ComposedText.Of(name)) is >= 0 and var label ? label : null;
    }
}
