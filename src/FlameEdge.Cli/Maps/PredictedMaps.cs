using FlameEdge.Diagnostics;
using FlameEdge.Onnx.Predicting;
using FlameEdge.Predicting;

namespace FlameEdge.Cli.Maps;

/// <summary><c>model predict --maps</c>: writes the map of each picture while it is predicted.</summary>
internal sealed class PredictedMaps
{
    private readonly Predictor _predictor;
    private readonly string _path;
    private readonly double _limit;
    private int _count;

    /// <exception cref="ModelMismatchException">The model has no map, or no limit.</exception>
    public PredictedMaps(Predictor predictor, string path)
    {
        if (predictor.MapShape.Count == 0)
        {
            throw new ModelMismatchException(
                "--maps: the model has no map. Leave the option out, or learn good parts on a pretrained network: "
                    + "a job with 'predict: input' and 'lastLayer: solved'"
            );
        }

        _predictor = predictor;
        _path = path;
        _limit = predictor.Origin.Limit
            ?? throw new ModelMismatchException("--maps: the model has no limit to set the colours; learn it again with holdOut: 20%");
    }

    /// <summary>What was written, after all rows are read.</summary>
    public IEnumerable<string> Lines => [$"{_count} {(_count == 1 ? "map" : "maps")} in {Path.GetFullPath(_path)}", MapPicture.Legend];

    /// <summary>Creates the folder, and draws each row that the prediction gives from now on.</summary>
    /// <exception cref="DatasetException">The rows are no pictures, or are maps.</exception>
    /// <exception cref="StateException">The folder has other files, or cannot be written.</exception>
    public void Follow(FilePrediction prediction)
    {
        string[] pictures =
        [
            .. Enumerable
                .Range(0, prediction.File.Count)
                .Select(row =>
                    prediction.FileOf(row)?.Path
                    ?? throw new DatasetException($"--maps: {prediction.File.Name} is no picture; name a picture, or a folder of them")
                ),
        ];

        // Maps are written only to marked folders, so this keeps each input from being overwritten.
        if (pictures.Select(Path.GetDirectoryName).Distinct(StringComparer.Ordinal).FirstOrDefault(MapFolder.IsMarked) is { } marked)
        {
            throw new DatasetException($"--maps: {Path.GetFullPath(Path.Join(marked, "."))} holds maps; name the pictures themselves");
        }

        var folder = new MapFolder(_path);
        var top = prediction.File.Name;
        var isFolder = Directory.Exists(top);
        prediction.OnRow = row =>
        {
            var picture = pictures[row.Row];
            var name = isFolder ? Path.GetRelativePath(top, picture) : Path.GetFileName(picture);
            folder.Write(name, MapPicture.Of(picture, row.Map.Span, _predictor, _limit));
            _count++;
        };
    }
}
