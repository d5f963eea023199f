using FlameEdge.Live.Classifying;
using FlameEdge.Telemetry.Media;
using Microsoft.Extensions.Time.Testing;

namespace FlameEdge.Tests.Live.Classifying;

public sealed class MediaTrialTests
{
    [Theory]
    [InlineData("scratch", "it gives another class to 3 of the last 3 windows of 'good'")]
    [InlineData("good", "it gives another class to 1 of the last 1 windows of 'scratch'")]
    [InlineData(null, "it has no answer for 4 of the last 4 windows")]
    public void Networks_that_take_no_stored_rows_are_compared_on_one_picture_of_each_class_a_minute(string? answer, string fault)
    {
        var time = new FakeTimeProvider();
        using var current = new Network("good");
        using var tried = new Network(answer);
        using var trial = new MediaTrial("hash", tried, time);
        for (var second = 0; second < 150; second++)
        {
            trial.Take("camera", new(time.GetUtcNow(), [1], second == 10), new Photo(), second == 10 ? "scratch" : "good");
            time.Advance(TimeSpan.FromSeconds(1));
        }

        var windows = trial
            .Of("camera")
            .Select(static one => new TrialWindow([])
            {
                Classes = (one.Old, one.New),
                IsUsual = !one.Row.IsUnusual,
                Alarm = one.Row.IsUnusual ? ("camera", one.Row.Time) : null,
            });

        Assert.StartsWith(fault, new TrialJudge(current, tried, ["scratch"]).Fault([], [], [.. windows]), StringComparison.Ordinal);
    }

    private sealed class Photo : MediaMessage
    {
        public override IReadOnlyList<float[]> Rows => [Summary];

        public override float[] Summary => [1];
    }

    private sealed class Network(string? answer) : IWindowClassifier, IMediaClassifier
    {
        public IReadOnlyList<string> Classes => ["good", "scratch"];

        public (string Class, double Confidence)? Classify(ReadOnlySpan<float> window) => null;

        public (string Class, double Confidence)? Classify(MediaMessage media) => answer is null ? null : (answer, 1);

        public void Dispose()
        {
            // Nothing native.
        }
    }
}
