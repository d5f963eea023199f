using System.Text.Json;
using FlameEdge.Channels;
using FlameEdge.Control.Content;
using FlameEdge.Live;
using FlameEdge.Live.Classifying;
using FlameEdge.Models.Description;
using FlameEdge.Models.Telemetry;

namespace FlameEdge.Tests.Live.Classifying;

/// <summary>A monitor gets a model that has learned from windows of 64 samples at 8 Hz.</summary>
public sealed class WindowFitTests
{
    [Theory]
    [InlineData(64, null, null, null)]
    [InlineData(null, 8.0, 8.0, null)]
    [InlineData(32, null, null, "and the dataset's have 32; write \"window\": { \"samples\": 64 }")]
    [InlineData(null, 8.0, null, "and the dataset's have a fixed time")]
    [InlineData(64, null, 16.0, "at 8 Hz, and the dataset has 16 Hz")]
    public async Task It_is_used_only_for_windows_of_the_same_length(int? samples, double? seconds, double? rateHz, string? reason)
    {
        var dataset = new TelemetrySettings
        {
            Name = "presses",
            Fields = ["x"],
            RateHz = rateHz,
        };
        dataset.Window = new() { Samples = samples, Seconds = seconds };
        var run = new PlayedRun(new() { Dataset = "presses", Model = "machines" }, dataset, open: static (_, _, _, _) => new Windowed());
        byte[] file = [1];
        run.Models.Offer(new Dictionary<string, string>(StringComparer.Ordinal) { ["machines"] = ContentExchange.HashOf(file) });
        await run.Models.KeepAsync(file, TestContext.Current.CancellationToken);

        await run.PlayAsync(TimeSpan.FromMinutes(2), TimeSpan.FromMinutes(1));

        var model = JsonSerializer.Deserialize(run.Board.Retained[(string.Empty, LiveKind.Model)], LiveJson.Default.LiveModel)!;
        Assert.Equal((reason is null, reason is null), (model.Classes is not null, model.Refused is null));
        Assert.Contains(reason ?? string.Empty, model.Refused ?? string.Empty, StringComparison.Ordinal);
    }

    private sealed class Windowed : IWindowClassifier, IWindowedModel
    {
        public IReadOnlyList<string> Classes => ["healthy", "worn"];

        public DescribedWindow Window => new(64, 8);

        public (string Class, double Confidence)? Classify(ReadOnlySpan<float> window) => (Classes[0], 1);

        public void Dispose()
        {
            // It holds nothing.
        }
    }
}
