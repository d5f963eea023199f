using System.Text;
using CsCheck;
using FlameEdge.Telemetry;
using FlameEdge.Telemetry.Readings;
using FlameEdge.Testing;

namespace FlameEdge.Tests.Telemetry.Readings;

/// <summary>What a monitor learns of a device from its messages.</summary>
public sealed class SignsOfLifeTests
{
    private const string Tanks =
        "'filter':'tank/+/data','deviceLevel':1,'fields':['level','flow'],'window':{'samples':1},'features':['mean']";
    private const string WithWill = $"{Tanks},'offlineTopic':'tank/+/will'";

    [Fact]
    public void Each_field_is_valued_missing_or_not_in_the_message()
    {
        var played = new PlayedIntake(Tanks);

        played.Send("tank/a/data", "{'level':1,'flow':2}");
        played.Send("tank/a/data", "{'level':1,'flow':null}");
        played.Send("tank/a/data", "<html>");
        played.Send("tank/b/data", "<html>");

        Assert.Equal([("a", new(3, 0)), ("a", new(1, 2)), ("a", default(FieldSigns))], played.Heard);
    }

    [Fact]
    public void A_field_with_its_own_topic_has_only_its_own_sign_and_text_ends_its_last_value()
    {
        var played = new PlayedIntake($"{Tanks},'topics':{{'flow':'tank/+/flow'}}");

        played.Send("tank/a/flow", "4");
        played.Send("tank/a/data", "{'level':1}");
        played.Send("tank/a/flow", "sensor error");
        played.Send("tank/a/data", "{'level':2}");
        played.Send("tank/a/flow", "nan");

        Assert.Equal([new(2, 0), new(1, 0), new(0, 2), new(1, 0), new FieldSigns(0, 2)], played.Heard.Select(static heard => heard.Signs));
        Assert.Equal(
            [
                [1, 4],
                [2, float.NaN],
            ],
            played.Windows
        );
    }

    [Fact]
    public void An_absent_field_keeps_its_last_value_and_a_late_message_does_not_replace_it()
    {
        var latest = new LatestValues([false, false]);
        TelemetrySamples[] samples =
        [
            new(
                null,
                [
                    [1],
                    [7],
                ]
            ),
            new(
                null,
                [
                    [2],
                    [8],
                ]
            ),
            new(
                null,
                [
                    [3],
                    [double.NaN],
                ]
            )
            {
                Absent = [false, true],
            },
        ];

        latest.Fill(samples[0], isNewest: true);
        latest.Fill(samples[1], isNewest: false);
        latest.Fill(samples[2], isNewest: true);

        Assert.Equal(
            [
                [3],
                [7],
            ],
            samples[2].Fields
        );
    }

    [Fact]
    public void Devices_that_messages_name_have_their_own_last_values_and_share_the_report_of_their_topic()
    {
        var played = new PlayedIntake($"{WithWill},'deviceField':'id'");

        played.Send("tank/g/data", "[{'id':'x','level':1,'flow':2},{'id':'y','level':3,'flow':4}]");
        played.Send("tank/g/data", "{'id':'x','level':5}");
        played.Send("tank/g/data", "{'id':'y','flow':null}");
        played.Send("tank/g/data", "{'id':'y','level':6}");
        played.Send("tank/g/will", "offline");

        Assert.Equal(
            [
                [1, 2],
                [3, 4],
                [5, 2],
                [6, float.NaN],
            ],
            played.Windows
        );
        Assert.Equal([("g/x", new(1, 0)), ("g/y", new(0, 2)), ("g/y", new FieldSigns(1, 0))], played.Heard[2..]);
        Assert.Equal(["g/x", "g/y"], played.Offline);
    }

    [Theory]
    [InlineData("offline", true)]
    [InlineData("Offline\n", true)]
    [InlineData("'LOST'", true)]
    [InlineData("false", true)]
    [InlineData("0", true)]
    [InlineData("{'state':'offline'}", true)]
    [InlineData("{'ts':3,'Online':false}", true)]
    [InlineData("Online", false)]
    [InlineData("{'status':'online','value':0}", false)]
    [InlineData("", false)]
    public void A_report_that_a_device_is_offline_reaches_the_monitor(string payload, bool isOffline)
    {
        var played = new PlayedIntake(WithWill);
        played.Send("tank/a/data", "{'level':1,'flow':2}");

        played.Send("tank/a/will", payload);
        played.Send("tank/stranger/will", payload);

        Assert.Equal(isOffline ? ["a"] : [], played.Offline);
        Assert.Equal((1, string.Empty), (played.Intake.Messages, played.Dropped));
    }

    [Fact]
    public void A_report_that_means_nothing_is_counted()
    {
        var played = new PlayedIntake(WithWill);

        played.Send("tank/a/will", "rebooting");

        Assert.Equal("malformed 1", played.Dropped);
        Assert.Contains("check 'offlineTopic'", Assert.Single(played.Log), StringComparison.Ordinal);
    }

    [Fact]
    public void Any_bytes_are_read_as_a_report_without_an_error() =>
        Gen.OneOf(Gen.Byte.Array[0, 40], Gen.Byte.Array[0, 20].Select(static rest => (byte[])[.. "{\"state\":\""u8, .. rest, .. "\"}"u8]))
            .Seeded()
            .Sample(
                static bytes =>
                {
                    OfflineText.IsOffline(bytes);
                },
                iter: 2000,
                threads: 1
            );

    [Fact]
    public void A_report_above_the_limit_is_not_read() =>
        Assert.Null(
            OfflineText.IsOffline(Encoding.UTF8.GetBytes($$"""{"state":"offline","x":"{{new('x', OfflineText.LargestBytes)}}"}"""))
        );

    [Fact]
    public void A_retained_report_counts_also_before_the_monitor_starts_and_before_a_retained_reading()
    {
        var played = new PlayedIntake(WithWill, isWatched: false);
        played.Known.Add("a");
        played.Send("tank/a/will", "offline", isRetained: true);
        played.Send("tank/b/will", "offline", isRetained: true);

        played.Intake.Observer = played;
        played.Send("tank/b/data", "{'level':1,'flow':2}", isRetained: true);

        Assert.Equal(["a", "b"], played.Offline);
    }

    [Fact]
    public void A_retained_report_that_readings_have_disproved_does_not_count_at_a_reconnect()
    {
        var played = new PlayedIntake(WithWill);
        played.Send("tank/a/will", "offline", isRetained: true);
        played.Send("tank/a/data", "{'level':1,'flow':2}");

        played.Send("tank/a/will", "offline", isRetained: true);
        Assert.Empty(played.Offline);

        played.Send("tank/a/will", "offline");
        Assert.Equal(["a"], played.Offline);
    }

    [Fact]
    public void A_class_is_the_same_in_both_forms_of_its_accent()
    {
        var played = new PlayedIntake($"{Tanks},'classes':['ok','us\u00e9'],'label':{{'field':'s'}}");

        played.Send("tank/a/data", "{'level':1,'flow':2,'s':'use\u0301'}");

        Assert.Equal(1, Assert.Single(played.Rows).Label);
        Assert.Empty(played.Log);
    }

    [Theory]
    [InlineData("'offlineTopic':'#'", "offlineTopic")]
    [InlineData("'offlineTopic':'will'", "offlineTopic")]
    [InlineData("'hold':'12'", "hold")]
    [InlineData("'counters':['volume']", "counters")]
    public void A_wrong_key_is_named(string key, string named) =>
        Assert.Contains(PlayedIntake.Read($"{Tanks},{key}").Refused, refusal => refusal.Key == $"telemetry[0].{named}");

    [Fact]
    public void A_learner_gets_the_level_that_the_monitor_gave_the_device()
    {
        var played = new PlayedIntake(Tanks);
        var learner = new LevelLearner();
        played.Intake.Learner = learner;

        played.Send("tank/a/data", "{'level':1,'flow':2}");

        Assert.Equal("level-of-a", learner.Level);
    }

    private sealed class LevelLearner : IWindowLearner
    {
        public string? Level { get; private set; }

        public string Job => "levels";

        public IReadOnlyList<string> Classes => [];

        public LearnerFigures? Figures => null;

        public void See(string device, float[] window) => Level = device;

        public NamedClass? Name(string? device, ReadOnlySpan<float> window) => null;

        public void Begin(RowForm form) => throw new NotSupportedException();

        public void Learn(string? device, float[] window, string name) => throw new NotSupportedException();

        public void Learn(IReadOnlyList<AnsweredWindows> answers) => throw new NotSupportedException();
    }
}
