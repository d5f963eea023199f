using FlameEdge.Models.Description;
using FlameEdge.Topology;

namespace FlameEdge.Collaborative.Results;

/// <summary>Fits the description of a job's data to the outputs of a site.</summary>
internal static class SiteOutputs
{
    /// <summary>The description of a site that predicts a value. Its data describe the value's bands.</summary>
    public static DataDescription OfValue(DataDescription data, ValueSpec value) =>
        data with
        {
            Label = null,
            Labels = LabelKind.Measured,
            Classes = [],
            ClassCount = null,
            Bands = null,
            Measured =
            [
                new()
                {
                    Column = data.Label ?? value.Name,
                    Mean = value.Center,
                    Deviation = value.Deviation,
                },
            ],
        };

    /// <summary>The description of a site with these classes. The site may have outputs for classes that no file has shown.</summary>
    public static DataDescription OfClasses(DataDescription data, IReadOnlyList<string> classes)
    {
        string[] further = [.. classes.Skip(data.Classes.Count)];
        var areNamed = data.Labels == LabelKind.Names && !further.Intersect(data.Classes, StringComparer.OrdinalIgnoreCase).Any();
        return areNamed
            ? data with
            {
                Classes = [.. data.Classes, .. further],
                ClassCount = null,
            }
            : data with
            {
                ClassCount = further.Length > 0 ? classes.Count : null,
            };
    }
}
