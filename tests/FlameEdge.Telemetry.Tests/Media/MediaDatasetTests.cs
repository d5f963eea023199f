using System.Text;
using FlameEdge.Diagnostics;
using FlameEdge.Hosting.Telemetry;
using FlameEdge.Models;
using FlameEdge.Models.Description;
using FlameEdge.Models.Loading;
using FlameEdge.State;
using FlameEdge.Testing;
using FlameEdge.Topology;

namespace FlameEdge.Tests.Telemetry.Media;

/// <summary>What a job finds in the rows of pictures and clips.</summary>
public sealed class MediaDatasetTests : IAsyncDisposable
{
    private static readonly DatasetSpec s_onBoard = new() { Id = new("parts"), HoldOut = 0.2 };

    private readonly TemporaryFolder _folder = new();
    private readonly MemoryStateStore _state = new();
    private readonly List<string> _log = [];
    private TelemetryCollector? _collector;

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    public async ValueTask DisposeAsync()
    {
        await (_collector?.DisposeAsync() ?? default);
        _folder.Dispose();
    }

    [Theory]
    [InlineData("images", 1)]
    [InlineData("wav", 1)]
    [InlineData("wav", 2)]
    public async Task Messages_give_the_learned_and_held_rows_of_their_files_also_after_a_restart(string format, int channels)
    {
        var isSound = format == "wav";
        var files = Enumerable
            .Range(0, 10)
            .Select(at =>
                (
                    Class: at < 5 ? "ok" : "worn",
                    Content: isSound ? PlayedMedia.Clip((ulong)at, channels: channels) : PlayedMedia.Picture((ulong)at, 30, 120)
                )
            )
            .ToList();
        foreach (var (at, (name, content)) in files.Index())
        {
            Directory.CreateDirectory(_folder[name]);
            await File.WriteAllBytesAsync(_folder[name, $"{at}.{(isSound ? "wav" : "png")}"], content, Token);
        }

        var ofFiles = s_onBoard with
        {
            Source = new()
            {
                Format = format,
                Paths = [_folder.Path],
                Window = isSound ? new() { Samples = 1024 } : null,
                Features = isSound ? [] : [new() { Column = SourceSpec.Texture }],
            },
        };
        var loader = new DatasetLoader();
        var expected = DataDescription.Of([loader.Survey(ofFiles)]);
        await CollectAsync(format, files);
        var datasets = await CollectAsync(format, []);

        var description = DataDescription.Of([(await datasets.SurveyAsync(s_onBoard, Token))!]);

        Assert.Equal(DescriptionText.Write(expected), DescriptionText.Write(description with { KeepsProportions = false }));
        foreach (var isScored in new[] { false, true })
        {
            var own = (await datasets.LoadAsync(s_onBoard with { IsScored = isScored }, description, Token)).Rows;
            var other = loader.Load(ofFiles with { IsScored = isScored }, expected).Rows;
            Assert.Equal((isScored ? 2 : 8) * (isSound ? 3 : 1), own.Count);
            Assert.Equal(other.Features.ToArray(), own.Features.ToArray());
            Assert.Equal(other.Labels.ToArray(), own.Labels.ToArray());
        }
    }

    [Fact]
    public async Task Clips_of_a_rarer_rate_are_left_out_with_a_warning()
    {
        var datasets = await CollectAsync(
            "wav",
            [("ok", PlayedMedia.Clip(1, rateHz: 16_000)), ("ok", PlayedMedia.Clip(2)), ("worn", PlayedMedia.Clip(3))]
        );

        var report = await datasets.SurveyAsync(s_onBoard with { HoldOut = 0 }, Token);

        Assert.Equal((6, 8000), (report?.Rows, report?.Window?.RateHz));
        Assert.Contains("3 of 9 rows are of clips with another rate than 8000 Hz", Assert.Single(_log), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(4, 8)]
    [InlineData(40, 0)]
    public async Task Frames_of_the_same_few_parts_are_reported_as_copies(int parts, int copies)
    {
        var frames = Enumerable.Range(0, 40).Select(at => (at % 2 == 0 ? "ok" : "worn", PlayedMedia.Picture((ulong)(at % parts))));

        var report = await (await CollectAsync("images", [.. frames])).SurveyAsync(s_onBoard, Token);

        Assert.Equal((8, copies), (report?.Concerns?.Scored?.Compared, report?.Concerns?.Scored?.Copies));
    }

    [Fact]
    public async Task A_solved_job_is_refused_at_once_because_no_picture_is_stored()
    {
        var datasets = await CollectAsync("images", []);

        var refusal = await Assert.ThrowsAsync<DatasetException>(() => datasets.SurveyAsync(s_onBoard with { IsReadOnce = true }, Token));

        Assert.Contains("lastLayer: solved cannot learn from it: name folders", refusal.Message, StringComparison.Ordinal);
    }

    private async Task<TelemetryDatasets> CollectAsync(string format, List<(string Class, byte[] Content)> files)
    {
        await (_collector?.DisposeAsync() ?? default);
        var feed = new TestFeed();
        _collector = new(feed, _state, new TestClock(), _log.Add);
        await _collector.ApplyAsync([new PlayedMedia(format).Settings], Token);
        foreach (var (name, content) in files)
        {
            feed.Publish(new("label", Encoding.UTF8.GetBytes(name)));
            feed.Publish(new("line", content));
        }

        await _collector.UntilAsync(status => status.Messages == files.Count);
        return new(_collector, TimeSpan.Zero, new FileDatasets(new()));
    }
}
