using System.IO.Hashing;
using System.Runtime.InteropServices;
using FlameEdge.Collaborative.Ending;
using FlameEdge.Collaborative.Networks;
using FlameEdge.Collaborative.Regression;
using FlameEdge.Collaborative.Streams;
using FlameEdge.Diagnostics;
using FlameEdge.Models;
using FlameEdge.Tasklets;
using FlameEdge.Topology;

namespace FlameEdge.Collaborative.Results;

/// <summary>Scores a site at its end: on the job's evaluation rows, else on its held-out rows, else on its training rows.</summary>
internal sealed class FinalScoring(RoleContext context, ISite site, IBatchSource source)
{
    // An accuracy of so many rows is exact to a point. More would only delay the end of the job.
    private const int MaxRows = 10_000;

    /// <summary>Scores the site on the test rows of its source; null if there are none.</summary>
    public async Task<FinalScore?> OnStreamAsync(CancellationToken cancellationToken)
    {
        if (site.Batches == 0 || source.Test(site.Batches - 1) is not { } test || !test.Labels.Any(test.Present.Contains))
        {
            return null;
        }

        var score = await context.Compute.RunAsync(1, () => site.Score(test), cancellationToken);
        return With(score, new() { On = FinalScore.Evaluation, Rows = test.Labels.Count(test.Present.Contains) });
    }

    /// <summary>Scores a site that learns from a dataset of the job.</summary>
    public async Task<FinalScore> OnDatasetsAsync(DatasetSpec own, CancellationToken cancellationToken)
    {
        var learned = await context.LoadAsync(own.Id, cancellationToken);
        var (on, rows) =
            await TryLoadAsync(EvaluationOf(context.Plan), isQuiet: false, cancellationToken) is { } named ? (FinalScore.Evaluation, named)
            : await TryLoadAsync(own.HoldOut > 0 ? own : null, isQuiet: false, cancellationToken) is { } held ? (FinalScore.HeldOut, held)
            : (FinalScore.Training, learned);
        return await context.Compute.RunAsync(1, () => Score(on, rows, learned, cancellationToken), cancellationToken);
    }

    /// <summary>Compares both last layers of a site on its held-out rows of the classes that it has met; null without such rows.</summary>
    /// <remarks>The job's evaluation rows are left for the score.</remarks>
    public async Task<LayerContest?> CompareLayersAsync(Site own, DatasetSpec dataset, CancellationToken cancellationToken)
    {
        if (
            own.Final is not { Layer: not null } computed
            || await TryLoadAsync(dataset.HoldOut > 0 ? dataset : null, isQuiet: true, cancellationToken) is not { } rows
        )
        {
            return null;
        }

        var learned = computed with { Layer = null };
        var parts = Chosen(rows.Count).Where(row => own.Knows(rows.Labels.Span[row])).Chunk(NetworkFront.RowsAtOnce).Select(rows.Of);
        return await context.Compute.RunAsync(1, () => LayerContest.Of(parts.SelectMany(Judged)), cancellationToken);

        IEnumerable<(int, bool, bool)> Judged(Dataset part) => part.Labels.ToArray().Zip(AreRight(computed, part), AreRight(learned, part));

        IEnumerable<bool> AreRight(FinalModel model, Dataset part) =>
            model.Predict(part.Features).Chunk(source.Classes.Count).Select((one, row) => Scoring.ArgMax(one) == part.Labels.Span[row]);
    }

    // If sites also learn from the evaluation dataset, only its held-out rows count.
    private static DatasetSpec? EvaluationOf(JobPlan plan) =>
        plan.Job.Evaluation is not { } id ? null
        : plan.Workers.Any(worker => worker.Dataset == id) ? plan.Job.Datasets[id]
        : plan.Job.Datasets[id] with { HoldOut = 0 };

    // A gateway need not have the evaluation data. The site has learned all the same, so it takes the next kind of rows.
    private async Task<Dataset?> TryLoadAsync(DatasetSpec? dataset, bool isQuiet, CancellationToken cancellationToken)
    {
        if (dataset is null)
        {
            return null;
        }

        try
        {
            var rows = await context.LoadRowsAsync(dataset with { IsScored = true }, cancellationToken);
            rows.RequireFit(source.SampleShape.Aggregate(1, static (product, size) => product * size), source.Classes.Count);
            return rows.Count > 0 && context.Floor.Names(rows.Count) && (site is not RegionSite || rows.Measured is not null) ? rows : null;
        }
        catch (Exception error) when (error is DatasetException or TopologyException)
        {
            if (!isQuiet)
            {
                context.Observer.Say(context.Worker.Id, $"is not scored on '{dataset.Id}': {error.Message}");
            }

            return null;
        }
    }

    private FinalScore Score(string on, Dataset rows, Dataset learned, CancellationToken cancellationToken)
    {
        var chosen = Chosen(rows.Count);
        List<float> outputs = [];
        List<ulong> hashes = [];
        foreach (var part in chosen.Chunk(NetworkFront.RowsAtOnce))
        {
            cancellationToken.ThrowIfCancellationRequested();
            var samples = rows.Of(part).Features;
            outputs.AddRange(site is RegionSite values ? values.Predict(samples) : ((Site)site).Predict(samples));
            hashes.AddRange(part.Select((_, at) => HashOf(samples.Span.Slice(at * rows.FeatureCount, rows.FeatureCount))));
        }

        int[] labels = [.. chosen.Select(row => rows.Labels.Span[row])];
        var test = new TestRows(default, labels, [.. labels.Distinct()]) { Values = ValuesOf(rows, chosen) };
        SiteScore score =
            site is RegionSite ? new(null, test.Error([.. outputs])) : new(test.Accuracy([.. outputs], source.Classes.Count), null);
        var known = on == FinalScore.Training ? chosen.Length : CountAmong(hashes, learned);
        return With(
            score,
            new()
            {
                On = on,
                Rows = chosen.Length,
                LearnedRows = known,
            }
        );
    }

    // Each part of the rows gives one of them, at random. A fixed step could skip a class of rows whose classes take turns.
    private static int[] Chosen(int count)
    {
        var parts = Math.Min(count, MaxRows);
        var random = new PortableRandom(0);
        int Start(int part) => (int)((long)part * count / parts);
        return [.. Enumerable.Range(0, parts).Select(part => Start(part) + random.Below(Start(part + 1) - Start(part)))];
    }

    private float[] ValuesOf(Dataset rows, int[] chosen) =>
        context.Job.Canoe.Value is { } value && rows.Measured is { } measured
            ? [.. chosen.Select(row => (float)((measured.Values.Span[row] - value.Center) / value.Deviation))]
            : [];

    private FinalScore With(SiteScore score, FinalScore rows) =>
        rows with
        {
            Accuracy = score.Accuracy,
            Error = score.Error is { } error && double.IsFinite(error) ? error * (context.Job.Canoe.Value?.Deviation ?? 1) : null,
        };

    private static int CountAmong(List<ulong> hashes, Dataset learned)
    {
        var unseen = hashes.ToHashSet();
        var features = new float[learned.FeatureCount];
        for (var row = 0; row < learned.Count; row++)
        {
            learned.CopyRow(row, features);
            unseen.Remove(HashOf(features));
        }

        return hashes.Count(hash => !unseen.Contains(hash));
    }

    private static ulong HashOf(ReadOnlySpan<float> row) => XxHash3.HashToUInt64(MemoryMarshal.AsBytes(row));
}
