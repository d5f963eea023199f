using FlameEdge.Diagnostics;
using FlameEdge.Onnx.Predicting;
using FlameEdge.Predicting;

namespace FlameEdge.Cli.Maps;

/// <summary>Keeps the most unusual pictures of each group, and saves their maps with the results of a run.</summary>
/// <param name="kind">The word for the pictures, which also begins the names of their maps.</param>
internal sealed class RunMaps(Predictor predictor, string kind)
{
    /// <summary>The folder below that of the results.</summary>
    public const string Folder = "maps";

    private const int OfGroup = 3;
    private const int MaxMaps = 9;

    // The first pictures of all groups come before the second ones.
    private List<(string Group, string Path, float Error, ReadOnlyMemory<float> Map)> _kept = [];

    /// <summary>Considers a picture. It does nothing if the model has no map.</summary>
    public void Offer(string group, string path, PredictedRow row)
    {
        if (row.Map.IsEmpty)
        {
            return;
        }

        _kept.Add((group, path, row.Values[0], row.Map));
        _kept =
        [
            .. _kept
                .OrderByDescending(static one => one.Error)
                .GroupBy(static one => one.Group, StringComparer.Ordinal)
                .SelectMany(static group => group.Take(OfGroup).Index())
                .OrderBy(static ranked => ranked.Index)
                .Take(MaxMaps)
                .Select(static ranked => ranked.Item),
        ];
    }

    /// <summary>Writes and names the maps. The model is already written, so a fault gives only a warning.</summary>
    public void Save(TextWriter output, string results)
    {
        if (_kept.Count == 0 || predictor.Origin.Limit is not { } limit)
        {
            return;
        }

        var path = Path.Join(results, Folder);
        try
        {
            var folder = new MapFolder(path);
            var names = _kept.ConvertAll(one =>
                folder.Write(
                    Path.Join(one.Group, Path.GetFileName(one.Path)),
                    MapPicture.Of(one.Path, one.Map.Span, predictor, limit),
                    $"{kind}-"
                )
            );
            output.WriteLine(
                $"Maps of the most unusual {kind} pictures, in {path}: {string.Join(", ", names.Order(StringComparer.Ordinal))}"
            );
        }
        catch (FlameEdgeException fault)
        {
            output.WriteLine($"warning: the maps of the {kind} pictures are not saved: {fault.Message}");
        }
    }
}
