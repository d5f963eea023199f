using FlameEdge.Models;
using FlameEdge.Models.Description;
using FlameEdge.Models.Loading;
using FlameEdge.Topology;

namespace FlameEdge.Tests.Data.Windows;

/// <summary>Files of a signal x. With the features min and max, a window of rising values shows its first and its last row.</summary>
public abstract class SignalFiles : TemporaryFiles
{
    private int _files;

    private protected DatasetLoader Loader { get; } = new();

    /// <summary>Rows whose x counts from a number on, one for each letter, which is its class.</summary>
    protected static IEnumerable<string> Counting(string classes, int first = 0) => classes.Select((name, row) => $"{first + row},{name}");

    protected static (int First, int Last)[] Spans(Dataset data) =>
        [.. data.Features.ToArray().Chunk(2).Select(static pair => ((int)pair[0], (int)pair[1]))];

    protected static DatasetSpec Dataset(SourceSpec source, PartSpec? part = null) =>
        new()
        {
            Id = new("gears"),
            Source = source,
            Part = part,
        };

    protected string FileOf(IEnumerable<string> rows, string header = "x,state") =>
        Write($"gears-{_files++}.csv", $"{header}\n{string.Join('\n', rows)}\n");

    protected SourceSpec Source(IEnumerable<string> rows, int samples, int? step = null, string header = "x,state") =>
        new()
        {
            Format = "csv",
            Paths = [FileOf(rows, header)],
            Label = "state",
            Features = [new() { Column = "x" }],
            Window = new()
            {
                Samples = samples,
                Step = step,
                Features = ["min", "max"],
            },
        };

    protected string Warnings(DatasetSpec dataset) => string.Join('\n', Loader.Survey(dataset).Warnings);

    /// <summary>The description as a predictor has it.</summary>
    protected DataDescription ModelOf(params IEnumerable<DatasetSpec> datasets)
    {
        var reports = datasets.Select(dataset => DescriptionText.ReadReport(DescriptionText.Write(Loader.Survey(dataset))));
        return DescriptionText.ReadDescription(DescriptionText.Write(DataDescription.Of([.. reports])));
    }
}
