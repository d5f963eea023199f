using FlameEdge.JobFile.Reading;
using FlameEdge.Models.Description;
using FlameEdge.Topology;

namespace FlameEdge.Federated.Agreement;

/// <summary>Numbers the text labels of a file by the list of classes in a Canoe job.</summary>
internal static class CanoeClasses
{
    /// <summary>
    /// Adds the job's class list to the report if it includes all of the file's classes. Names that only accompany other texts, such as
    /// translations, count in the order of the labels.
    /// </summary>
    public static DataReport AddTo(DataReport report, JobSpec job) =>
        job.Canoe.Classes is { Count: > 0 } names
        && report is { Labels: LabelKind.Names, NamedClasses: null }
        && report.Classes.All(found => names.Concat(names.Select(ComposedText.Of)).Contains(found.Name, StringComparer.OrdinalIgnoreCase))
            ? report with
            {
                NamedClasses = names,
            }
            : report;
}
