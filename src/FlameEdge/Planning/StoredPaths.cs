using FlameEdge.Diagnostics;
using FlameEdge.Planning.Profiling;
using FlameEdge.Topology;

namespace FlameEdge.Planning;

/// <summary>Finds the data of a stored job among the paths of a request. Their folder may have moved since the run began.</summary>
internal sealed class StoredPaths(PlanRequest request, JobSpec stored)
{
    private readonly string[] _stored =
    [
        .. stored.Datasets.Values.SelectMany(static one => one.Source?.Paths ?? []).Distinct(StringComparer.Ordinal),
    ];

    /// <summary>Sets the job's parameter <c>data</c> to the present folder. False if the request names other data.</summary>
    public bool TryMove(SpecMapping tree)
    {
        if (AreRequested(_stored))
        {
            return true;
        }

        if (tree["parameters"] is not SpecMapping parameters || parameters["data"] is not SpecScalar data)
        {
            return false;
        }

        // The job may name folders below those of the request, so each folder above its own may be the one that has moved.
        var present = DeviceFiles.Of(request.Paths).Folder;
        foreach (var former in Upwards(data.Text).Where(former => AreRequested(_stored.Select(path => Moved(path, former, present)))))
        {
            parameters.Set(new(tree.Position, "data"), new SpecScalar(tree.Position, Moved(data.Text, former, present)));
            return true;
        }

        return false;
    }

    private static string Moved(string path, string former, string present) =>
        Path.GetFullPath(Path.GetRelativePath(former, path), present);

    private static IEnumerable<string> Upwards(string path)
    {
        for (var step = path; !string.IsNullOrEmpty(step); step = Path.GetDirectoryName(step))
        {
            yield return step;
        }
    }

    private bool AreRequested(IEnumerable<string> paths)
    {
        var requested = request.Paths.ToHashSet(StringComparer.Ordinal);
        var used = paths.Select(path => Upwards(path).FirstOrDefault(requested.Contains)).ToHashSet(StringComparer.Ordinal);
        return !used.Contains(null) && requested.Where(path => !used.Contains(path)).All(HasNoRows);
    }

    // The planner has left such a table out.
    private bool HasNoRows(string path)
    {
        try
        {
            return request.Tables.FirstOrDefault(one => one.FullPath == path) is { } table
                && new TableReader(request.Loader, [table], CancellationToken.None).Read(table, new([], [], [], FindNumbers: true)).Count
                    == 0;
        }
        catch (DatasetException)
        {
            return false;
        }
    }
}
