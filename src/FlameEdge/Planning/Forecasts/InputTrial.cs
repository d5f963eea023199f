using FlameEdge.Diagnostics;
using FlameEdge.Federated.Aggregation;
using FlameEdge.Federated.Trees.Growing;
using FlameEdge.Models;
using FlameEdge.Models.Description;
using FlameEdge.Models.Loading;
using FlameEdge.Topology;

namespace FlameEdge.Planning.Forecasts;

/// <summary>Grows the trees of a forecast in this process from a part of its inputs, and scores them on the held-back rows.</summary>
internal sealed class InputTrial(JobSpec job, ModelSpec model, DataDescription description, Dataset learned, Dataset held)
{
    // With this many rows, the trees grow in about a second.
    private const int MaxRows = 20_000;

    /// <summary>True if the job learns from other columns than its label.</summary>
    public bool HasOtherColumns => description.Features.Any(IsOther);

    /// <summary>Loads the rows of a job; null if it has no trees, no pooled scale, or no held-back rows.</summary>
    public static InputTrial? Of(JobSpec? job, DatasetLoader loader, CancellationToken cancellationToken)
    {
        if (
            job is not { Model: { IsTrees: true } model, Evaluation: null }
            || job.Datasets.Values.Any(static one => one is { HoldOut: 0 } or { Standardize.Kind: not "pooled" })
        )
        {
            return null;
        }

        DatasetSpec[] datasets = [.. job.Datasets.Values.OrderBy(static one => one.Id.Value, StringComparer.Ordinal)];
        try
        {
            var description = DataDescription.Of([
                .. datasets.Select(one => Read(one, () => loader.Survey(one with { ReportsSums = true }))),
            ]);
            return (Rows(description, isScored: false), Rows(description, isScored: true)) is ({ } learned, { } held)
                ? new(job, model, description, learned, held)
                : null;
        }
        catch (FlameEdgeException)
        {
            // The run reports the fault.
            return null;
        }

        Dataset? Rows(DataDescription description, bool isScored) =>
            JoinedRows.Of([
                .. datasets.Select(one =>
                    Read(one, () =>
                        loader.Load(one with { IsScored = isScored }, description, rows => Thinned(rows, MaxRows / datasets.Length))
                    ).Rows
                ),
            ]);

        T Read<T>(DatasetSpec dataset, Func<T> read) => loader.Read(dataset, _ => read(), cancellationToken);
    }

    /// <summary>The mean error of the best round, and that round's error if no row had a history.</summary>
    public (double Error, double WithoutHistory) Run(bool hasOthers, bool hasHistory, CancellationToken cancellationToken)
    {
        var inputs = description
            .Features.SelectMany(static feature => Enumerable.Range(0, feature.Width).Select(part => (Feature: feature, Part: part)))
            .Index()
            .Where(one => (hasOthers || !IsOther(one.Item.Feature)) && (hasHistory || !one.Item.Feature.IsHistory))
            .ToList();
        int[] places = [.. inputs.Select(static one => one.Index)];
        float?[] unknown = [.. inputs.Select(static one => UnknownOf(one.Item.Feature, one.Item.Part))];
        return Grow(Narrowed(learned, places), Narrowed(held, places), Narrowed(held, places, unknown), cancellationToken);
    }

    // An unknown part of the history is 0 before it is standardized.
    private static float? UnknownOf(DescribedFeature feature, int part) =>
        feature is { IsHistory: true, Mean: { } mean, Deviation: { } deviation } ? (float)(-mean[part] / deviation[part]) : null;

    // A fixed step could meet the same hour of each day, so the rows are drawn.
    private static int[] Thinned(int[] rows, int most)
    {
        var random = new PortableRandom(1);
        return rows.Length <= most ? rows : Array.FindAll(rows, _ => random.Uniform(0, rows.Length) < most);
    }

    private static Dataset Narrowed(Dataset rows, int[] places, float?[]? replaced = null)
    {
        var values = new float[rows.Count * places.Length];
        var all = rows.Features.Span;
        for (var at = 0; at < values.Length; at++)
        {
            var (row, input) = Math.DivRem(at, places.Length);
            values[at] = replaced?[input] ?? all[(row * rows.FeatureCount) + places[input]];
        }

        return new(rows.Name, [places.Length], rows.ClassCount, values, rows.Labels) { Measured = rows.Measured };
    }

    private bool IsOther(DescribedFeature feature) =>
        !feature.IsCalendar && description.Measured?.Any(label => label.Column == feature.Column) != true;

    // Stops as the run does, after some rounds without a gain.
    private (double Error, double WithoutHistory) Grow(Dataset rows, Dataset scored, Dataset bare, CancellationToken cancellationToken)
    {
        var shape = TreeShape.Of(model, rows.SampleShape, rows.ClassCount);
        using var trainer = new TreeTrainer(shape, job.Training);
        var grower = new TreeGrower(shape, job.Training.LearningRate, job.Seed);
        var trees = new float[shape.Model.Length];
        var sums = new float[shape.Sums.Length];
        trainer.Initialize(job.Seed);
        trainer.Save(trees);
        var best = (Error: double.PositiveInfinity, WithoutHistory: double.PositiveInfinity, Round: 0);
        for (var round = 0; round < shape.Rounds && round <= best.Round + JobOutline.EarlyStopOf(model); round++)
        {
            trainer.Sum(rows, sums, cancellationToken);
            grower.Step(new RoundChange(sums) { Rows = rows.Count }, trees);
            trainer.Load(trees);
            if (ErrorOn(scored) is var error && error < best.Error)
            {
                best = (error, ErrorOn(bare), round);
            }
        }

        return (best.Error, best.WithoutHistory);

        double ErrorOn(Dataset data) => trainer.MeanError(data, cancellationToken);
    }
}
