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

    private readonly HashSet<string> _requested = request.Paths.ToHashSet(StringComparer.Ordinal);

    /// <summary>Sets the job's parameter <c>data</c> to the present folder.</summary>
    /// <returns>How the request's data differ from the job's; null if they do not.</returns>
    public string? Move(SpecMapping tree)
    {
        var paths = _stored;
        if (Array.Find(paths, path => RequestedOf(path) is null) is { } missing)
        {
            if (
                tree["parameters"] is not SpecMapping parameters
                || parameters["data"] is not SpecScalar data
                || FindMove(data.Text) is not var (former, present)
            )
            {
                return $"{missing} is not among these";
            }

            parameters.Set(new(tree.Position, "data"), new SpecScalar(tree.Position, Moved(data.Text, former, present)));
            paths = Array.ConvertAll(paths, path => Moved(path, former, present));
        }

        var used = paths.Select(RequestedOf).ToHashSet(StringComparer.Ordinal);
        if (request.Paths.Where(path => !used.Contains(path) && !HasNoRows(path)).ToList() is not [_, ..] others)
        {
            return null;
        }

        var added = ShortList.Of(others, most: 3);

        // The trainers of merged files stay the same, so the run can go on beside a logger that adds files.
        if (stored.Datasets.Values.Any(one => one.Id != stored.Evaluation && one.Source is { Paths.Count: > 1 }))
        {
            request.Note($"left out {added}: the run has begun with other files");
            return null;
        }

        return $"it did not have {added}";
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

    // The job may name folders below those of the request, so each folder above its own may be the one that has moved.
    private (string Former, string Present)? FindMove(string data)
    {
        string[] folders =
        [
            DeviceFiles.Of(request.Paths).Folder,
            .. request.Paths is [var only] && Directory.Exists(only) ? [only] : Array.Empty<string>(),
        ];
        var hasFiles = request.Tables.All(static table => table.Source.Code is null);
        foreach (var (former, present) in folders.SelectMany(present => Upwards(data).Select(former => (former, present))))
        {
            if (
                _stored
                    .Select(path => Moved(path, former, present))
                    .All(path => RequestedOf(path) is not null && (!hasFiles || Path.Exists(path)))
            )
            {
                return (former, present);
            }
        }

        return null;
    }

    private string? RequestedOf(string path) => Upwards(path).FirstOrDefault(_requested.Contains);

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
