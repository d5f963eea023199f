using FlameEdge.Topology;

namespace FlameEdge.JobFile.Reading;

/// <summary>Reads the datasets of a user's own loop. FlameEdge passes on their path, and never reads them.</summary>
internal static class OwnDatasets
{
    private static readonly string[] s_keys = ["name", "description", "format", "path", "devices", "labels", "agents", "onBoard"];

    /// <summary>True if an entry is for a loop. A program's format of the same name serves all other kinds of model.</summary>
    /// <param name="hasLoop">True in a job of kind <c>own</c>; null in an agent's configuration.</param>
    public static bool Has(Fields fields, bool? hasLoop, KindCatalog kinds) =>
        hasLoop ?? (kinds.IsFree(BuiltInKinds.Format, SourceSpec.OwnFormat) && fields.Is("format", SourceSpec.OwnFormat));

    /// <summary>The source; null for a dataset that is only named.</summary>
    public static SourceSpec? Read(Fields fields, string folder)
    {
        var element = $"dataset '{fields.Text("name")}'";
        foreach (var value in fields.Values.Where(value => !s_keys.Contains(value.Key) && JobKeys.Dataset.Contains(value.Key)))
        {
            fields.Problems.Add(
                value.Node,
                $"{element}: {value.Key} needs rows, which only the loop of kind: own has; do this in the loop"
            );
        }

        if (fields["format"] is { } format && !fields.Is("format", SourceSpec.OwnFormat))
        {
            fields.Problems.Add(format, $"{element}: the loop of kind: own reads its data itself; write format: own");
        }

        string[] paths = fields.Scalar("path") is { } path ? [Paths.Resolve(path, path.Text, folder, fields.Problems)] : [];
        return paths.Length == 0 && fields["format"] is null ? null : new() { Format = SourceSpec.OwnFormat, Paths = paths };
    }
}
