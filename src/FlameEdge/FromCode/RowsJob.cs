using System.Diagnostics.CodeAnalysis;
using FlameEdge.JobFile;
using FlameEdge.JobFile.Reading;
using FlameEdge.Planning;
using FlameEdge.Planning.Programs;
using FlameEdge.Topology;

namespace FlameEdge.FromCode;

/// <summary>Builds the job that would learn from the same rows in csv files.</summary>
internal static class RowsJob
{
    /// <param name="trainers">The rows of each trainer, by a valid name.</param>
    /// <exception cref="ArgumentException">A key of the settings is not one for columns.</exception>
    /// <exception cref="Diagnostics.TopologyException">The options do not make a valid job.</exception>
    public static JobSpec Of<[DynamicallyAccessedMembers(RecordRows.Members)] T>(
        IReadOnlyDictionary<string, IAsyncEnumerable<T>> trainers,
        string label,
        RowsJobOptions options
    )
    {
        var entry = RowsEntry.Of<T>(options, label);
        var rows = trainers.ToDictionary(static one => one.Key, one => entry.RowsOf(one.Key, _ => one.Value), StringComparer.Ordinal);
        var outline = new JobOutline([.. trainers.Keys.Select(Path.GetFullPath)], label, options.Model)
        {
            Origin = "the job of FromRows",
            PredictsNumbers = options.PredictsNumbers,
        };
        var keys = new SpecMapping(new(outline.Origin), []);
        entry.AddTo(keys, SpecJson.Escaped);
        var values = keys.Entries.Select(static one => new SpecOverride(Setting.OfDataset(one.Key.Text).Key, one.Value));
        return ProgramJob.Of(outline, values, encoding: null, job =>
            job with
            {
                Datasets = job.Datasets.ToDictionary(static one => one.Key, one => RowsEntry.Bound(one.Value, name => rows[name])),
            }
        );
    }
}
