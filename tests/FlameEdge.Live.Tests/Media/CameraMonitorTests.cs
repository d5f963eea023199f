using System.IO.Hashing;
using System.Text.Json;
using FlameEdge.Channels;
using FlameEdge.Live;
using FlameEdge.Live.Classifying;
using FlameEdge.Live.Settings;
using FlameEdge.Models.Telemetry;
using FlameEdge.Telemetry.Collecting;
using FlameEdge.Testing.Samples;

namespace FlameEdge.Tests.Live.Media;

/// <summary>A camera whose bright frames show a scratch, and a microphone whose loud clips do.</summary>
public sealed class CameraMonitorTests
{
    private const string Topic = "cameras/north";

    private static readonly byte[] s_good = PictureBytes.Grey([1, 2], [3, 4]);
    private static readonly byte[] s_bad = PictureBytes.Grey([201, 202], [203, 204]);
    private static readonly TimeSpan s_second = TimeSpan.FromSeconds(1);

    [Fact]
    public async Task Each_frame_gets_its_class_and_one_bad_frame_between_good_ones_raises_an_alarm()
    {
        var agent = Start();

        Array.ForEach([s_good, s_bad, s_good], frame => agent.Send(Topic, frame));
        await agent.TurnAsync();

        Assert.Equal(["ok", "scratched", "ok"], ClassesOf(agent).Select(static one => one.Class));
        Assert.Equal((Topic, $"{Crc32.HashToUInt32(s_bad):x8}"), (ClassesOf(agent)[1].Topic, ClassesOf(agent)[1].Crc32));
        Assert.Equal("north: scratched", agent.Alarm("north")?.Text);
        await agent.PlayAsync(TimeSpan.FromSeconds(62), s_second, () => agent.Send(Topic, s_good));
        Assert.Null(agent.Alarm("north"));
    }

    [Fact]
    public async Task A_class_that_has_waited_for_a_new_connection_is_dropped_with_a_reason()
    {
        var agent = Start();
        agent.Send(Topic, s_bad);

        agent.Connection++;
        await agent.TurnAsync();
        agent.Send(Topic, s_good);
        await agent.TurnAsync();

        Assert.Equal(["ok"], ClassesOf(agent).Select(static one => one.Class));
        Assert.Contains(agent.Log, static line => line.Contains("drops the classes", StringComparison.Ordinal));
    }

    [Fact]
    public async Task A_given_delay_holds_even_if_it_is_the_default_of_other_formats()
    {
        var agent = Start(new() { RaiseAfter = "30s" });

        await agent.PlayAsync(TimeSpan.FromSeconds(29), s_second, () => agent.Send(Topic, s_bad));
        Assert.Empty(agent.Raised);
        await agent.PlayAsync(TimeSpan.FromSeconds(3), s_second, () => agent.Send(Topic, s_bad));
        Assert.Single(agent.Raised);
    }

    [Fact]
    public async Task A_camera_that_sends_at_events_is_silent_after_25_hours()
    {
        var agent = Start();
        await agent.PlayAsync(TimeSpan.FromMinutes(1), s_second, () => agent.Send(Topic, s_good));

        await agent.PlayAsync(TimeSpan.FromHours(25), TimeSpan.FromHours(1));
        Assert.Empty(agent.Raised);
        await agent.PlayAsync(TimeSpan.FromHours(1), TimeSpan.FromHours(1));
        Assert.Equal("silent", agent.Alarm("north")?.Kind);
    }

    [Fact]
    public async Task Without_a_model_each_frame_says_so_and_the_camera_counts_as_unchecked()
    {
        var agent = Start(hasModel: false);

        await agent.PlayAsync(TimeSpan.FromHours(3), TimeSpan.FromMinutes(2), () =>
            agent.Send(Topic, agent.Time.Elapsed.Hours < 2 ? s_good : s_bad)
        );

        Assert.All(ClassesOf(agent), static one =>
            Assert.Equal((null, "it has no model yet; the topic 'model' has the reason"), (one.Class, one.Why))
        );
        Assert.Equal(90, ClassesOf(agent).Count);
        Assert.Equal(["picture"], agent.Shown("north")?.Unchecked);
        Assert.True(agent.Shown("north") is { LearningUntil: null, Unusual: null, Values: null });
        Assert.Empty(agent.Raised);
    }

    [Fact]
    public async Task An_answer_to_the_alarm_labels_only_the_frames_that_raised_it()
    {
        var agent = Start();
        await agent.PlayAsync(TimeSpan.FromSeconds(9), s_second, () =>
            agent.Send(Topic, agent.Time.Elapsed.Seconds % 4 == 0 ? s_bad : s_good)
        );

        Assert.Null(agent.Monitor.Requests.Answer("north", "scratched"));
        await agent.TurnAsync();

        Assert.Equal([3 * 201, 3 * 201], (await LabelledAsync(agent)).Select(static row => row.Values[0]));
    }

    [Fact]
    public async Task A_label_for_a_time_keeps_each_window_of_its_clips()
    {
        var agent = Start(format: "wav");
        await agent.PlayAsync(3 * s_second, s_second, () =>
            agent.Send(Topic, new WavBytes().Of(Enumerable.Range(0, 4096).Select(static at => at / 1e4)))
        );

        Assert.Null(
            agent.Monitor.Requests.Answer("north", """{"class":"scratched","from":"2026-03-02T00:00:02Z","to":"2026-03-02T00:00:03Z"}""")
        );
        await agent.TurnAsync();

        Assert.Equal([4, 4], (await LabelledAsync(agent)).CountBy(static row => row.Time).Select(static clip => clip.Value));
        Assert.Equal(3, ClassesOf(agent).Count);
    }

    [Fact]
    public async Task The_command_test_raises_an_alarm_although_alarms_have_no_delay()
    {
        var agent = Start();
        agent.Send(Topic, s_good);

        Assert.Null(agent.Monitor.Requests.Command("north", "test"));
        await agent.PlayAsync(s_second, s_second);

        Assert.Equal("test", agent.Alarm("north")?.Kind);
    }

    private static Task<IReadOnlyList<LabelledRow>> LabelledAsync(PlayedAgent agent) =>
        new AnswerRows(agent.State, "parts", agent.Monitor.Terms.Form).LearnedAsync(TestContext.Current.CancellationToken);

    private static List<LiveClass> ClassesOf(PlayedAgent agent) =>
        [
            .. agent
                .Board.Sent.Where(static sent => sent.Kind == LiveKind.Class)
                .Select(static sent => JsonSerializer.Deserialize(sent.Text, LiveJson.Default.LiveClass)!),
        ];

    private static PlayedAgent Start(AlarmSettings? alarm = null, bool hasModel = true, string format = "images") =>
        new(
            new TelemetrySettings
            {
                Name = "parts",
                Filter = "cameras/+",
                DeviceLevel = 1,
                Format = format,
                Classes = ["ok", "scratched"],
            },
            new()
            {
                Dataset = "parts",
                Model = "parts.onnx",
                Alarm = alarm ?? new(),
            },
            hasModel ? static () => new Brightness() : null
        );

    private sealed class Brightness : IWindowClassifier
    {
        public IReadOnlyList<string> Classes => ["ok", "scratched"];

        public (string Class, double Confidence)? Classify(ReadOnlySpan<float> window) => (window[0] > 300 ? "scratched" : "ok", 0.9);

        public void Dispose()
        {
            // It holds nothing.
        }
    }
}
