using System.Text;
using FlameEdge.Data;
using FlameEdge.Data.Code;
using FlameEdge.Data.Copies;
using FlameEdge.Data.Csv;
using FlameEdge.Data.Csv.Windows;
using FlameEdge.Data.Loading;
using FlameEdge.Data.Samples;
using FlameEdge.Diagnostics;
using FlameEdge.Files;
using FlameEdge.Models.Description;
using FlameEdge.Topology;

namespace FlameEdge.Models.Loading;

/// <summary>Loads the rows of a dataset. It reads or generates the source, selects the part, and standardizes the features.</summary>
/// <remarks>
/// Thread-safe. One instance serves a process. Parsed files, generated rows and pooled statistics are computed once, and cached while they
/// fit <paramref name="cacheBytes"/>. A file that changes on disk is read again. A dataset copies its rows, so it holds no reference to the
/// cache. Equal descriptions give equal datasets, bit for bit, in every process. An instance reads rows from a program's code only once.
/// </remarks>
/// <param name="cacheBytes">Memory for shared sources, in bytes; 256 MiB by default.</param>
internal sealed class DatasetLoader(long cacheBytes = DatasetLoader.DefaultCacheBytes)
{
    /// <summary>
    /// The default memory for shared sources. MNIST needs 52 MiB; four years of hourly data from nine stations need 33 MiB.
    /// </summary>
    public const long DefaultCacheBytes = 256L << 20;

    // A retry happens only if another worker that reads the same file is stopped.
    private const int MaxAttempts = 16;
    private const int RunShare = 4;

    // A smaller heap is not worth a collection.
    private const int LargeHeapBytes = 16 << 20;

    private static readonly string[] s_standardizeKinds = ["none", "local", "pooled", "given"];

    private readonly SourceTables _sources = new(new SharedCache(cacheBytes), new(folder: null, TimeProvider.System));

    /// <summary>Creates the loader of one run or check. Its cache may take a quarter of the memory, so that files are read once.</summary>
    /// <param name="fetched">Keeps the rows of a program's code; null if there are none.</param>
    internal DatasetLoader(FetchedSources? fetched)
        : this(0)
    {
        var bytes = Math.Max(DefaultCacheBytes, GC.GetGCMemoryInfo().TotalAvailableMemoryBytes / RunShare);
        _sources = new(new SharedCache(bytes), fetched ?? _sources.Fetched);
    }

    /// <summary>Some columns of one path of a csv source. Surveys call this, and the job then finds the columns parsed.</summary>
    /// <exception cref="DatasetException">The file is missing or broken.</exception>
    public CsvTable TableOf(SourceSpec source, string path, CsvColumns columns) => _sources.TableOf(source, path, columns);

    /// <summary>Drops what is cached, before other work needs the memory. A later call reads the files again.</summary>
    /// <param name="keepsFiles">True to keep the parsed columns, and drop only what was made of them.</param>
    public void Release(bool keepsFiles = false)
    {
        _sources.Cache.Drop(value => !(keepsFiles && value is FileTables));
        if (GC.GetTotalMemory(forceFullCollection: false) > LargeHeapBytes)
        {
            HeapRoom.GiveBack();
        }
    }

    /// <summary>Reads a dataset's source and reports what it holds: names and counts, never rows.</summary>
    /// <exception cref="DatasetException">
    /// The source is missing, broken or does not match the dataset's settings. The message names the place and the remedy.
    /// </exception>
    public DataReport Survey(DatasetSpec dataset)
    {
        ChosenRows chosen;
        try
        {
            chosen = Open(dataset);
        }
        catch (DatasetException error) when (dataset.Source is { NeedsTime: true })
        {
            error.DependsOnRules = true;
            throw;
        }

        var report = chosen.Report(dataset);
        if (
            report is { Labels: LabelKind.Numbers, ClassCount: { } stated }
            && Array.Exists(chosen.Rows, row => chosen.Table.Labels[row] >= stated)
        )
        {
            UnknownClasses.LeaveOut(
                dataset,
                chosen.Table,
                chosen.Table,
                chosen.Rows,
                DescriptionMerge.Of([new(dataset.Id.Value, report)]).Description,
                report: null
            ); // Without a report, LeaveOut throws the error for the unknown class.
        }

        return report;
    }

    /// <summary>
    /// Loads a dataset by its own description. Features: [rows, features], scaled and standardized in double, then rounded once to float.
    /// </summary>
    /// <exception cref="DatasetException">
    /// The source is missing, broken or does not match the dataset's settings. The message names the place and the remedy.
    /// </exception>
    public Dataset Load(DatasetSpec dataset)
    {
        var chosen = Open(dataset);
        var report = OwnNames.Restore(chosen.Report(dataset));
        var names = report.Classes.DistinctBy(static found => found.Name, StringComparer.OrdinalIgnoreCase).Count();
        if (report is { Labels: LabelKind.Names, ClassCount: { } stated, NamedClasses: null } && stated != names)
        {
            throw SourceFile.Fault(
                chosen.Table.Name,
                $"label column '{report.Label:shown}' has {names} class names, but the job says {stated} classes; "
                    + $"names are numbered in their sorted order, so every part must see them all: "
                    + $"name them (classes: [{string.Join(", ", report.Classes.Take(3).Select(found => Excerpt.Of(found.Name)))}, …]), "
                    + $"list all files, or write numbers"
            );
        }

        return Make(dataset, chosen, DescriptionMerge.Of([new SourceReport(dataset.Id.Value, report)]).Description, leftOut: null);
    }

    /// <summary>Loads a dataset by the description that a job's workers agreed on: columns and classes are matched by name.</summary>
    /// <param name="some">Takes the dataset's rows, and returns those to load; null for all.</param>
    /// <returns>The rows, and what was left out of them or counts as missing.</returns>
    /// <exception cref="DatasetException">The source is missing, broken or not what the job learns from.</exception>
    public DescribedRows Load(DatasetSpec dataset, DataDescription description, Func<int[], int[]>? some = null)
    {
        var chosen = Open(By(dataset, description), description);
        var report = chosen.Table.Report(chosen.Rows);
        List<string> leftOut = [];
        var rows = Make(dataset, some is null ? chosen : chosen with { Rows = some(chosen.Rows) }, description, leftOut);
        return new DescribedRows(rows, [.. report.Warnings, .. leftOut]) { WarningsForOthers = [.. report.WarningsForOthers, .. leftOut] };
    }

    /// <summary>
    /// Adds the mean and deviation of every feature to the description, if the dataset is standardized by <c>pooled</c> or <c>given</c>
    /// figures.
    /// </summary>
    /// <exception cref="DatasetException">
    /// This process cannot read the whole pool, or the number of given figures differs from the number of features.
    /// </exception>
    public DataDescription Complete(DatasetSpec dataset, DataDescription description) =>
        dataset.Standardize.Kind switch
        {
            "pooled" => DescribedFigures.Of(description) is { } sums
                ? Agreed(dataset, description, sums)
                : WithPool(description, Pooled(dataset, description)),
            "given" => DescribedFigures.Put(description, Given(dataset, description.ScaleCount)),
            _ => description,
        };

    /// <summary>
    /// Loads a dataset by the rules of version 6f28c15, for runs that this version began. Numbers are parsed strictly and every numeric
    /// column is used. Classes and columns have the order of this source alone.
    /// </summary>
    /// <exception cref="DatasetException">
    /// The source is missing, broken or does not match the dataset's settings. The message names the place and the remedy.
    /// </exception>
    public Dataset LoadReleased(DatasetSpec dataset) =>
        dataset.Source is { Window: not null } or { Ignore.Count: > 0 } or { HasSamples: true } or { Code: not null }
            ? Load(dataset) // Version 6f28c15 did not know 'window', 'ignore', these formats and rows from code.
            : Cut(
                dataset,
                _sources.OpenReleased(dataset.Source ?? throw Fault(dataset, "it has only a name; give it a source"), dataset.Part?.Column)
            );

    /// <summary>Loads a dataset from rows that are already in memory. The dataset's source is ignored.</summary>
    /// <exception cref="DatasetException">The dataset's settings do not fit the rows.</exception>
    public Dataset Load(DatasetSpec dataset, Dataset held) => Cut(dataset, HeldRows.Of(held));

    /// <summary>Loads a dataset from rows in memory, scaled by the figures of a common description if it has any.</summary>
    /// <exception cref="DatasetException">The dataset's settings do not fit the rows.</exception>
    public Dataset Load(DatasetSpec dataset, Dataset held, DataDescription description)
    {
        var table = HeldRows.Of(held);
        var figures = KindOf(dataset, description) is "pooled" or "given" ? DescribedFigures.Of(description) : null;
        return Cut(dataset, table, description, figures);
    }

    /// <summary>Loads a dataset from a table in memory, by a common description if there is one.</summary>
    /// <exception cref="DatasetException">The rows are not what the job learns from.</exception>
    internal DescribedRows Load(DatasetSpec dataset, RowTable table, DataDescription? description)
    {
        List<string> leftOut = [];
        return new(
            description is null ? Cut(dataset, table) : Make(dataset, ChosenRows.Of(By(dataset, description), table), description, leftOut),
            leftOut
        );
    }

    /// <summary>Runs <paramref name="read"/> on the thread pool. Rows that a program's code fetches are awaited first.</summary>
    internal async Task<T> ReadAsync<T>(DatasetSpec dataset, Func<DatasetLoader, T> read, CancellationToken cancellationToken)
    {
        await _sources.Fetched.FetchAsync(dataset, cancellationToken);

        // A custom format may never return. Its worker must still be able to stop.
        var reading = Task.Run(() => Read(dataset, read, cancellationToken), cancellationToken);
        return await (dataset.Source?.Own is null ? reading : reading.WaitAsync(cancellationToken));
    }

    /// <summary>Runs <paramref name="read"/> within a budget of its own, until it is cancelled.</summary>
    internal T Read<T>(DatasetSpec dataset, Func<DatasetLoader, T> read, CancellationToken cancellationToken)
    {
        var outer = ReadingBudget.Current;
        for (var attempt = 1; ; attempt++)
        {
            try
            {
                return ReadingBudget.Within(outer.LimitBytes, () => read(this), cancellationToken);
            }
            catch (OperationCanceledException) when (!cancellationToken.IsCancellationRequested && attempt < MaxAttempts)
            {
                // This call waited for another worker's reading of the same file, and that worker was stopped.
            }
            catch (OutOfMemoryException error)
            {
                throw outer.TooLarge(dataset.Source?.Paths is [var first, ..] ? first : $"dataset '{dataset.Id}'", error);
            }
        }
    }

    private ChosenRows Open(DatasetSpec dataset, DataDescription? description = null)
    {
        var source = ReadFor(dataset, dataset.Source ?? throw Fault(dataset, "it has only a name; give it a source"));
        var sized = (source.Format, description) switch
        {
            (SampleFormats.Pictures, null) => source with { ModelSample = dataset.ModelSample?.Value },
            (SampleFormats.Arrays, null) => source with { ModelSample = dataset.TakesPlanes ? ChannelsFirst.AnySize : null },
            _ => SampleSources.ReadBy(source, description),
        };
        var table = _sources.Open(sized, SignalCuts.Of(dataset.Part));
        if (dataset.Predicts == PredictionKind.Classes)
        {
            ClassColumns.Require(table, source);
        }

        return RowsWithCopies.Choose(dataset, table);
    }

    // Workers that describe their data alone must agree on the limit too, so the pool decides it.
    private static DataDescription WithPool(DataDescription description, FeatureStatistics pooled) =>
        DescribedFigures.Put(description, pooled) with
        {
            HasFailedReads = pooled.HasSkippedReads,
            Cells = description.Cells ?? (pooled.HasSkippedReads ? LearnedCells.None : null),
        };

    private static DatasetSpec By(DatasetSpec dataset, DataDescription? description) =>
        dataset with
        {
            Rules = ReadingRules.Of(description),
        };

    // Autoencoders and textures have no limit in their predictors, but a failed read must not ruin their training.
    private static FeatureStatistics? ForRows(FeatureStatistics? figures, RowTable table, ChosenRows rows, DataDescription? description) =>
        figures is null
            ? null
            : description switch
            {
                { LimitsFeatures: true } => figures with { LimitsFeatures = true },
                { SkipsFailedReads: true } and ({ PredictsInput: true } or { IsTexture: true }) => figures with
                {
                    Failed = FailedCells.In(table, [.. rows.Learned, .. rows.Held]),
                },
                _ => figures,
            };

    private static SourceSpec ReadFor(DatasetSpec dataset, SourceSpec source) =>
        source with
        {
            Rules = dataset.Rules.ForTables,
            MaxPixelBytes = dataset.IsReadOnce ? 0 : source.MaxPixelBytes,
        };

    private Dataset Make(DatasetSpec dataset, ChosenRows chosen, DataDescription description, List<string>? leftOut)
    {
        var table = chosen.Floored(dataset.Floor, chosen.Table.By(description));
        var rows = chosen.Rows;
        var classCount = description.Count;
        if (!description.PredictsInput && Array.Exists(rows, row => (uint)table.Labels[row] >= (uint)classCount))
        {
            rows = UnknownClasses.LeaveOut(dataset, chosen.Table, table, rows, description, leftOut);
        }

        var statistics = KindOf(dataset, description) switch
        {
            "none" => null,
            "local" => FeatureStatistics.Of([(table, chosen.Learned == chosen.Rows ? rows : chosen.Learned)], description.SkipsFailedReads),
            "pooled" or "given" => DescribedFigures.Of(description) ?? DescribedFigures.Of(Complete(dataset, description)),
            _ => throw NoStandardization(dataset),
        };
        statistics = ForRows(statistics, table, chosen, description);
        return DatasetArrays.Of(dataset, table, rows, classCount, statistics, description);
    }

    private static string KindOf(DatasetSpec dataset, DataDescription description) =>
        description.KeepsScaleFor(dataset.Standardize.Kind) ? "given" : dataset.Standardize.Kind;

    private Dataset Cut(DatasetSpec dataset, RowTable table, DataDescription? description = null, FeatureStatistics? figures = null)
    {
        dataset = By(dataset, description);
        var chosen = ChosenRows.Of(dataset, table);
        table = chosen.Floored(dataset.Floor, table);
        figures = ForRows(figures ?? StatisticsOf(dataset, table, chosen.Learned), table, chosen, description);
        return DatasetArrays.Of(dataset, table, chosen.Rows, table.ClassCount, figures, description);
    }

    private FeatureStatistics? StatisticsOf(DatasetSpec dataset, RowTable table, int[] rows) =>
        dataset.Standardize.Kind switch
        {
            "none" => null,
            "local" => FeatureStatistics.Of([(table, rows)], dataset.Rules.SkipsFailedReads),
            "pooled" => Fitting(dataset, table, Pooled(dataset, description: null)),
            "given" => Given(dataset, table.ScaleCount),
            _ => throw NoStandardization(dataset),
        };

    private static DatasetException NoStandardization(DatasetSpec dataset) =>
        Fault(
            dataset,
            $"there is no standardization '{PlainText.Short(dataset.Standardize.Kind)}'{FaultText.Hint(dataset.Standardize.Kind, s_standardizeKinds)}"
        );

    // The agents' sums define the scale. If this process reads the same rows, it uses its own figures, which match version 6f28c15 to the
    // last bit.
    private DataDescription Agreed(DatasetSpec dataset, DataDescription description, FeatureStatistics sums)
    {
        try
        {
            return dataset.HoldOut == 0 && Pooled(dataset, description) is { } own && own.IsNear(sums)
                ? DescribedFigures.Put(description, own)
                : description;
        }
        catch (DatasetException)
        {
            return description;
        }
    }

    private static FeatureStatistics Fitting(DatasetSpec dataset, RowTable table, FeatureStatistics statistics) =>
        statistics.Mean.Length == table.ScaleCount
            ? statistics
            : throw Fault(
                dataset,
                $"it has {table.FeatureCount} features, the pool has {statistics.Mean.Length}; name the same features in both"
            );

    // With a description, the columns of all sources are matched by name. Without one they are matched by position, as in the released
    // version.
    private FeatureStatistics Pooled(DatasetSpec dataset, DataDescription? description)
    {
        var pool = dataset.Standardize.Pool;
        if (pool.Count == 0)
        {
            throw Fault(dataset, "it is standardized with pooled statistics, but the pool names no source");
        }

        // The column that names the parts is not a feature of the pool either. Sources with named features need not have it.
        var sortsByTime = ReadingRules.Of(description).SortsByTime;
        var partColumn = pool.Any(source => source.Features.Count == 0 || source.Window is not null || (source.NeedsTime && sortsByTime))
            ? dataset.Part?.Column
            : null;
        var features = description is null ? "released" : DescriptionText.HashOf(DescriptionText.Write(description with { Rows = 0 }));
        var key = $"pooled {features} {partColumn} {dataset.Floor.Rows} {KeyOf(pool)}";
        var cuts = new SignalCuts(partColumn);
        return _sources.Cache.Get(
            key,
            () =>
                description is null
                    ? Pool(dataset, partColumn)
                    : Pool(
                        dataset,
                        [
                            .. pool.Select(source =>
                                _sources.Open(SampleSources.ReadBy(ReadFor(By(dataset, description), source), description), cuts)
                            ),
                        ],
                        description
                    ),
            statistics => 16L * statistics.Mean.Length
        );
    }

    private static string KeyOf(IReadOnlyList<SourceSpec> pool) =>
        DescriptionText.HashOf(Encoding.UTF8.GetBytes(string.Concat(pool.Select(SourceKey.Of))));

    private FeatureStatistics Pool(DatasetSpec dataset, string? partColumn)
    {
        var tables = dataset.Standardize.Pool.Select(source => _sources.OpenReleased(source, partColumn)).ToList();
        return tables.Find(other => other.FeatureCount != tables[0].FeatureCount) is { } odd
            ? throw SourceFile.Fault(
                odd.Name,
                $"it has {odd.FeatureCount} features, {tables[0].Name:shown} of the same pool has {tables[0].FeatureCount}; name the features"
            )
            : Pool(dataset, tables, description: null);
    }

    // The figures are sent with the model, so the floor applies to each source of the pool.
    private static FeatureStatistics Pool(DatasetSpec dataset, List<RowTable> tables, DataDescription? description)
    {
        (RowTable, int[])[] pool =
        [
            .. from table in tables
            let rows = SmallClasses.Without(dataset, table, ChosenRows.All(table))
            where dataset.Floor.Names(rows.Length)
            let view = description is null ? table : table.By(description)
            select (new ChosenRows(table, rows, rows, []).Floored(dataset.Floor, view), rows),
        ];
        return pool.Length > 0
            ? FeatureStatistics.Of(pool, description is { SkipsFailedReads: true })
            : throw SmallClasses.Refusal(dataset, "takes its scale from too few rows", "Select more rows for 'standardize'");
    }

    private static FeatureStatistics Given(DatasetSpec dataset, int featureCount)
    {
        var mean = dataset.Standardize.Mean;
        var deviation = dataset.Standardize.Deviation;
        if (mean.Count != featureCount || deviation.Count != featureCount)
        {
            throw Fault(dataset, $"it has {featureCount} features, but {mean.Count} means and {deviation.Count} deviations are given");
        }

        return mean.All(double.IsFinite) && deviation.All(value => double.IsFinite(value) && value >= 0)
            ? new FeatureStatistics([.. mean], [.. deviation.Select(FeatureStatistics.Positive)])
            : throw Fault(dataset, "the given means and deviations must be finite, and no deviation below 0");
    }

    private static DatasetException Fault(DatasetSpec dataset, string message) => new($"dataset '{dataset.Id}': {message}");
}
