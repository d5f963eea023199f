using FlameEdge.Diagnostics;
using FlameEdge.Models;
using FlameEdge.Models.Description;
using FlameEdge.Models.Loading;
using FlameEdge.Models.Loading.Csv;
using FlameEdge.Topology;

namespace FlameEdge.Tests.Data;

/// <summary>Files of a level over time. The job learns the level ten minutes ahead from the present one.</summary>
public abstract class TimedFiles : TemporaryFiles
{
    protected static readonly TimeSpan Step = TimeSpan.FromMinutes(10);

    private int _files;

    private protected DatasetLoader Loader { get; } = new();

    protected static string At(double minutes) => $"{new DateTime(2025, 5, 20).AddMinutes(minutes):yyyy-MM-dd HH:mm:ss}";

    /// <summary>Rows whose level is their number of steps since the start.</summary>
    protected static IEnumerable<string> Steps(params IEnumerable<int> steps) => steps.Select(step => $"{At(10 * step)},{step}");

    protected static (int Now, int Later)[] Following(params IEnumerable<int> levels) => [.. levels.Select(level => (level, level + 1))];

    protected static (int Now, int Later)[] Pairs(Dataset data) =>
        [.. data.Features.ToArray().Zip(data.Measured!.Values.ToArray(), (now, later) => ((int)now, (int)later))];

    protected static DatasetSpec Dataset(SourceSpec source) => new() { Id = new("tank"), Source = source };

    protected string FileOf(IEnumerable<string> rows, string header = "at,level") =>
        Write($"tank-{_files++}.csv", $"{header}\n{string.Join('\n', rows)}\n");

    protected SourceSpec Source(IEnumerable<string> rows, string header = "at,level") =>
        new()
        {
            Format = "csv",
            Paths = [FileOf(rows, header)],
            Label = "level",
            PredictsNumbers = true,
            Ahead = Step,
            Lags = [TimeSpan.Zero],
        };

    protected (int Now, int Later)[] Pairs(SourceSpec source) => Pairs(Loader.Load(Dataset(source)));

    protected string Warnings(SourceSpec source) => string.Join('\n', Loader.Survey(Dataset(source)).Warnings);

    protected string Refusal(SourceSpec source) => Assert.Throws<DatasetException>(() => Loader.Survey(Dataset(source))).Message;

    /// <summary>The description of a model that also takes the level of one step before, as a predictor has it.</summary>
    protected DataDescription ModelOf(DatasetSpec dataset)
    {
        var report = Loader.Survey(dataset with { Source = dataset.Source! with { Lags = [TimeSpan.Zero, Step] } });
        return DescriptionText.ReadDescription(DescriptionText.Write(DataDescription.Of([report])));
    }

    private protected static float[] OlderLevels(MeasuredFile file) => [.. file.Rows(0, file.Count).Numbers.Where((_, at) => at % 2 == 1)];
}
