using FlameEdge.Diagnostics;
using FlameEdge.Live.Classifying;
using FlameEdge.Live.Settings;
using FlameEdge.Telemetry;
using FlameEdge.Telemetry.Collecting;

namespace FlameEdge.Tests.Live.Devices;

/// <summary>What people see of their devices.</summary>
public sealed class DatasetMonitorTests
{
    private static readonly float[] s_usual = [1, 0.1f];
    private static readonly MonitorSettings s_quick = new() { Dataset = "presses", SilentAfter = "20s" };

    [Fact]
    public void A_device_that_stops_sending_raises_an_alarm_that_ends_a_while_after_it_is_back()
    {
        var played = new PlayedMonitor(s_quick);
        played.Play(Seconds(60), ("press-1", s_usual));
        Assert.Equal((false, false, ""), Shown(played, "press-1"));

        played.Play(Seconds(19));
        Assert.Null(played.Alarm("press-1"));
        played.Play(Seconds(3));
        Assert.Equal((true, true, "silent for 21 s"), Shown(played, "press-1"));
        Assert.Equal(
            ("press-1: silent for 21 s", "major", "silent"),
            (played.Alarm("press-1")!.Text, played.Alarm("press-1")!.Severity, played.Alarm("press-1")!.Kind)
        );

        played.Play(Seconds(55), ("press-1", s_usual));
        Assert.Equal((false, true, "silent for 21 s"), Shown(played, "press-1"));
        played.Play(Seconds(10), ("press-1", s_usual));
        Assert.Null(played.Alarm("press-1"));
        Assert.Equal((false, false, ""), Shown(played, "press-1"));
    }

    [Fact]
    public void Silence_stands_still_while_the_agent_cannot_listen_and_then_goes_on()
    {
        var played = new PlayedMonitor(s_quick);
        played.Play(Seconds(5), ("press-1", s_usual));
        for (var stall = 0; stall < 4; stall++)
        {
            played.Play(Seconds(5));
            played.Time.Advance(Seconds(60));
            played.Monitor.Turns.Excuse();
            played.Turn();
        }

        Assert.Null(played.Alarm("press-1"));
        played.Play(Seconds(1));
        Assert.Equal("press-1: silent for 21 s", played.Alarm("press-1")?.Text);
    }

    [Fact]
    public void Devices_and_their_alarms_are_counted_for_the_agents_metrics()
    {
        var played = new PlayedMonitor(s_quick);
        played.Play(Seconds(30), ("a", s_usual), ("b", s_usual), ("c", s_usual));
        played.Monitor.Requests.Command("b", "pause 8h");
        played.Play(Seconds(22), ("c", s_usual));

        var (devices, alarms) = played.Monitor.Overview.Count();

        Assert.Equal(
            [("normal", 1), ("paused", 1), ("silent", 1)],
            devices.OrderBy(one => one.Key, StringComparer.Ordinal).Select(one => (one.Key, one.Value))
        );
        Assert.Equal([("silent", 1)], alarms.Select(one => (one.Key, one.Value)));
        Assert.Equal(112, played.Monitor.Windows);
    }

    [Fact]
    public void Without_a_time_silence_follows_what_the_device_usually_does()
    {
        var played = new PlayedMonitor();
        for (var minute = 0; minute < 24 * 60 + 10; minute++)
        {
            played.Monitor.NoteMessage("press-1", FieldSigns.All);
            played.Time.Advance(TimeSpan.FromMinutes(1));
            played.Turn();
        }

        played.Monitor.NoteMessage("press-1", FieldSigns.All);
        played.Play(Seconds(118));
        Assert.Null(played.Alarm("press-1"));
        played.Play(Seconds(5));
        Assert.Equal("silent", played.Alarm("press-1")?.Kind);
    }

    [Fact]
    public void One_alarm_takes_the_place_of_many()
    {
        var played = new PlayedMonitor(s_quick);
        played.Play(Seconds(30), ("a", s_usual), ("b", s_usual), ("c", s_usual), ("d", s_usual));

        played.Play(Seconds(30), ("d", s_usual));

        Assert.Equal("presses: 3 of 4 devices are silent: a, b, c", played.Alarm("all")?.Text);
        Assert.All(new[] { "a", "b", "c" }, device => Assert.Null(played.Alarm(device)));
        Assert.All(new[] { "a", "b", "c" }, device => Assert.True(played.State(device)!.Alarm));
        played.Play(Seconds(70), ("a", s_usual), ("b", s_usual), ("d", s_usual));
        Assert.Null(played.Alarm("all"));
        Assert.Equal("silent", played.Alarm("c")?.Kind);
    }

    [Fact]
    public void A_pause_holds_alarms_until_it_is_over()
    {
        var played = new PlayedMonitor(s_quick);
        played.Play(Seconds(5), ("press-1", s_usual));

        Assert.Null(played.Monitor.Requests.Command("press-1", "pause 2m"));
        played.Play(Seconds(119));
        Assert.Equal((false, false, ""), Shown(played, "press-1"));
        Assert.NotNull(played.State("press-1")!.Paused);
        played.Play(Seconds(25));
        Assert.Null(played.State("press-1")!.Paused);
        Assert.Equal("silent", played.Alarm("press-1")?.Kind);
    }

    [Fact]
    public void A_test_alarm_lasts_a_moment()
    {
        var played = new PlayedMonitor(s_quick);
        played.Play(Seconds(5), ("press-1", s_usual));

        Assert.Null(played.Monitor.Requests.Command("press-1", "test"));
        played.Play(Seconds(2), ("press-1", s_usual));
        Assert.Equal("test", played.Alarm("press-1")?.Kind);
        played.Play(Seconds(30), ("press-1", s_usual));
        Assert.Null(played.Alarm("press-1"));
    }

    [Fact]
    public void A_forgotten_device_leaves_nothing()
    {
        var played = new PlayedMonitor(s_quick);
        played.Play(Seconds(30), ("press-1", s_usual), ("press-2", s_usual));
        Assert.Contains("press-1", played.Memories.Keys);

        Assert.Null(played.Monitor.Requests.Command("press-1", "forget"));
        played.Play(Seconds(3), ("press-2", s_usual));

        Assert.Null(played.State("press-1"));
        Assert.Equal(["press-2"], played.Memories.Keys);
    }

    [Fact]
    public void A_name_longer_than_a_message_is_cut_in_it()
    {
        var played = new PlayedMonitor(s_quick);
        var name = new string('é', 5000);
        played.Play(Seconds(2), (name, s_usual));
        var (level, _) = played.Memories.Single();

        played.Play(Seconds(25));

        Assert.Equal(name[..100], played.State(level)!.Device);
        Assert.Equal($"{name[..100]}: silent for 21 s", played.Alarm(level)!.Text);
    }

    [Fact]
    public void All_devices_forgotten_leave_nothing_of_all()
    {
        var played = new PlayedMonitor(s_quick);
        played.Play(Seconds(5), ("a", s_usual), ("b", s_usual), ("c", s_usual));
        Assert.NotNull(played.State("all"));

        Assert.Null(played.Monitor.Requests.Command("all", "forget"));
        played.Play(Seconds(2));

        Assert.All(new[] { "a", "b", "c", "all" }, device => Assert.Null(played.State(device)));
        Assert.Empty(played.Memories);
    }

    [Theory]
    [InlineData("press-9", "resume", "no device 'press-9'; did you mean 'press-1'?")]
    [InlineData("press-1", "pause", "write pause 8h")]
    [InlineData("press-1", "pause soon", "write pause 8h")]
    [InlineData("press-1", "", "write pause 8h")]
    [InlineData("press-1", "history", "history 8h a1")]
    [InlineData("press-1", "history 8h", "history 8h a1")]
    [InlineData("press-1", "history soon a1", "history 8h a1")]
    [InlineData("press-1", "history 8h a-mark-that-is-longer-than-a-topic-level", "history 8h a1")]
    [InlineData("all", "history 8h a1", "ask one device")]
    public void What_is_no_command_is_refused_with_what_would_be(string device, string text, string why)
    {
        var played = new PlayedMonitor(s_quick);
        played.Play(Seconds(2), ("press-1", s_usual), ("other", s_usual));

        Assert.Contains(why, played.Monitor.Requests.Command(device, text), StringComparison.Ordinal);
    }

    [Fact]
    public void A_restart_keeps_an_alarm_and_ends_it_when_its_cause_is_gone()
    {
        var before = new PlayedMonitor(s_quick);
        before.Play(Seconds(5), ("press-1", s_usual));
        before.Play(Seconds(30));
        var raised = before.Alarm("press-1");

        var after = new PlayedMonitor(s_quick, time: before.Time, memories: before.Memories.Values);
        after.Play(Seconds(5));
        Assert.Equal(raised!.Time, after.Alarm("press-1")?.Time);
        Assert.True(after.State("press-1")!.Silent);
        after.Play(Seconds(65), ("press-1", s_usual));
        Assert.Null(after.Alarm("press-1"));
    }

    [Fact]
    public void A_state_that_stays_is_told_once_a_minute()
    {
        var played = new PlayedMonitor(s_quick, hasDevices: false);

        played.Play(TimeSpan.FromMinutes(30), ("", s_usual));

        Assert.InRange(played.Posts, 29, 32);
        Assert.Equal("all", played.State("all")!.Device);
    }

    [Fact]
    public void Unusual_behaviour_raises_an_alarm_that_names_the_value()
    {
        var played = new PlayedMonitor(s_quick);
        var random = new Random(1);
        played.Monitor.NoteMessage("press-1", FieldSigns.All);
        played.Learn("press-1", [.. Enumerable.Range(0, 500).Select(_ => Noise(random))]);
        for (var minute = 0; minute < 8 * 24 * 60; minute++)
        {
            played.Monitor.NoteMessage("press-1", FieldSigns.All);
            played.Monitor.Take("press-1", Noise(random));
            played.Time.Advance(TimeSpan.FromMinutes(1));
            if (minute % 10 == 0)
            {
                played.Monitor.NoteMessage("press-1", FieldSigns.All);
            }
        }

        played.Play(Seconds(35), ("press-1", [1, 0.5f]));

        var alarm = played.Alarm("press-1");
        Assert.Equal(("unusual", "warning", "x std"), (alarm?.Kind, alarm?.Severity, alarm?.Because[0].Value));
        Assert.StartsWith("press-1: unusual for 30 s: x std is 0.5, usually 0.1", alarm!.Text, StringComparison.Ordinal);
        Assert.True(played.State("press-1")!.Unusual > 1);

        Assert.Null(played.Monitor.Requests.Answer("press-1", "usual"));
        var answer = played.TakeAnswer();
        Assert.Equal(("press-1", alarm.Time - TimeSpan.FromSeconds(30)), (answer.Level, answer.From));
        played.Monitor.Requests.Judge(answer, [.. Enumerable.Repeat<float[]>([1, 0.5f], 30)], isFitDue: false);
        played.Play(Seconds(65), ("press-1", [1, 0.5f]));
        Assert.Null(played.Alarm("press-1"));

        // A neighbour that knows the cause is named, and raises no alarm for a class.
        played.Play(TimeSpan.FromMinutes(3), ("press-1", Noise(random)));
        Assert.Null(played.Alarm("press-1"));
        played.Monitor.Model.Use(new LearnerClassifier(new TaughtLearner()));
        played.Play(Seconds(35), ("press-1", [1, 0.9f]));
        Assert.Equal("unusual", played.Alarm("press-1")?.Kind);
        Assert.EndsWith("; press-2 knows this: bearing, 0.9", played.Alarm("press-1")!.Text, StringComparison.Ordinal);
    }

    [Fact]
    public void A_class_that_lasts_raises_an_alarm_where_the_settings_say_so()
    {
        var settings = new MonitorSettings
        {
            Dataset = "presses",
            SilentAfter = "20s",
            Alarm = new() { Classes = ["bearing", "loose"] },
        };
        var played = new PlayedMonitor(settings);
        played.Monitor.Model.Use(new ByMean());
        played.Play(Seconds(60), ("press-1", [0.1f, 0]));
        Assert.Equal(
            ("healthy", 0.9, false),
            (played.State("press-1")!.Class, played.State("press-1")!.Confidence, played.State("press-1")!.Alarm)
        );

        played.Play(Seconds(20), ("press-1", [0.9f, 0]));
        Assert.Equal(("bearing", false), (played.State("press-1")!.Class, played.State("press-1")!.Alarm));
        played.Play(Seconds(15), ("press-1", [0.9f, 0]));
        Assert.Equal(
            ("press-1: bearing for 30 s", "major", "class"),
            (played.Alarm("press-1")!.Text, played.Alarm("press-1")!.Severity, played.Alarm("press-1")!.Kind)
        );
        played.Play(Seconds(35), ("press-1", [1.9f, 0]));
        Assert.Equal("press-1: loose or bearing for 30 s", played.Alarm("press-1")!.Text);

        var after = new PlayedMonitor(settings, time: played.Time, memories: played.Memories.Values);
        after.Monitor.Model.Use(new ByMean());
        after.Play(Seconds(5), ("press-1", [1.9f, 0]));
        Assert.Equal("press-1: loose or bearing for 30 s", after.Alarm("press-1")!.Text);
        after.Play(Seconds(65), ("press-1", [0.4f, 0]));
        Assert.Null(after.Alarm("press-1"));
        Assert.Null(after.State("press-1")!.Class);
        Assert.Equal(0.4, after.State("press-1")!.Confidence);
        after.Play(Seconds(61), ("press-1", [9, 0]));
        Assert.Null(after.State("press-1")!.Confidence);
    }

    [Theory]
    [InlineData("usual")]
    [InlineData("healthy")]
    public void A_wrong_class_is_corrected_until_the_device_shows_another(string answer)
    {
        var settings = new MonitorSettings
        {
            Dataset = "presses",
            SilentAfter = "never",
            Alarm = new() { Classes = ["bearing"] },
        };
        var played = new PlayedMonitor(settings);
        played.Monitor.Model.Use(new ByMean());
        played.Play(Seconds(40), ("press-1", [0.9f, 0]));
        Assert.NotNull(played.Alarm("press-1"));

        Assert.Null(played.Monitor.Requests.Answer("press-1", answer));
        var given = played.TakeAnswer();
        played.Monitor.Requests.Judge(given, given.Windows.Select(static row => row.Values).ToList(), isFitDue: false);
        played.Play(Seconds(120), ("press-1", [0.9f, 0]));
        Assert.Null(played.Alarm("press-1"));

        var after = new PlayedMonitor(settings, time: played.Time, memories: played.Memories.Values);
        after.Monitor.Model.Use(new ByMean());
        after.Play(Seconds(120), ("press-1", [0.9f, 0]));
        Assert.Null(after.Alarm("press-1"));
        after.Play(Seconds(70), ("press-1", [0.1f, 0]));
        after.Play(Seconds(40), ("press-1", [0.9f, 0]));
        Assert.Equal("press-1: bearing for 30 s", after.Alarm("press-1")!.Text);
    }

    [Fact]
    public void A_model_is_as_sure_as_rows_that_it_never_learned_allow()
    {
        var played = new PlayedMonitor(s_quick);
        played.Monitor.Model.Use(new Questions.ByConfidence());
        played.Play(Seconds(2), ("press-1", [0.7f, 0]));
        Assert.Equal("healthy", played.State("press-1")!.Class);

        Assert.True(played.Monitor.Model.IsUnjudged);
        played.Monitor.Model.Judge([
            .. Enumerable.Repeat(new LabelledRow([0.6f, 0], "bearing"), 5),
            .. Enumerable.Repeat(new LabelledRow([0.9f, 0], "healthy"), 5),
        ]);

        played.Play(Seconds(2), ("press-1", [0.7f, 0]));
        Assert.Equal((null, 0.7), (played.State("press-1")!.Class, played.State("press-1")!.Confidence));
        played.Play(Seconds(2), ("press-1", [0.8f, 0]));
        Assert.Equal("healthy", played.State("press-1")!.Class);
        Assert.False(played.Monitor.Model.IsUnjudged);
    }

    [Fact]
    public void A_model_that_answers_with_no_number_names_no_class()
    {
        var played = new PlayedMonitor(s_quick);
        played.Monitor.Requests.BeginToAsk(new());
        played.Monitor.Model.Use(new Questions.ByConfidence());

        played.Play(Seconds(2), ("press-1", [float.NaN, 0]));

        Assert.Equal((null, null), (played.State("press-1")!.Class, played.State("press-1")!.Confidence));
    }

    // Its class is the first value's whole part; between 0.2 and 0.8 it is not sure.
    private sealed class ByMean : IWindowClassifier
    {
        public IReadOnlyList<string> Classes { get; } = ["healthy", "bearing", "loose"];

        public (string Class, double Confidence)? Classify(ReadOnlySpan<float> window) =>
            window[0] > 5 ? throw new ModelMismatchException("it fails here")
            : window[0] is > 0.2f and < 0.8f ? (Classes[0], 0.4)
            : (Classes[(int)Math.Round(window[0])], 0.9);

        public void Dispose() { }
    }

    private static float[] Noise(Random random) => [1 + (float)(random.NextDouble() * 0.02), 0.1f + (float)(random.NextDouble() * 0.02)];

    private static (bool Silent, bool Alarm, string Text) Shown(PlayedMonitor played, string device) =>
        (played.State(device)!.Silent, played.State(device)!.Alarm, played.State(device)!.Text);

    private static TimeSpan Seconds(int seconds) => TimeSpan.FromSeconds(seconds);
}
