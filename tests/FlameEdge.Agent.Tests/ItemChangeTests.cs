using System.Text;
using FlameEdge.Agent.Configuration;
using FlameEdge.Testing;
using FlameEdge.Topology;

namespace FlameEdge.Agent.Tests;

/// <summary>The config topic changes single items of the device's own lists.</summary>
public sealed class ItemChangeTests : IDisposable
{
    private readonly TemporaryFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Fact]
    public void One_item_changes_and_the_others_stay()
    {
        var (whole, report) = Post(
            """{"monitors.lathe.model":"cnc","monitors.lathe.alarm.raiseAfter":"2m","telemetry.fan.filter":"x/y"}"""
        );

        Assert.Empty(report.Refused);
        Assert.Equal(
            [("lathe", "cnc", "2m", "1h"), ("fan", null, "30s", null)],
            whole.Settings.Watched.Monitors.Select(one => (one.Dataset, one.Model, one.Alarm.RaiseAfter, one.SilentAfter))
        );
        Assert.Equal(["hall/lathe", "x/y"], whole.Settings.Telemetry.Sources.Select(one => one.Filter));
    }

    [Theory]
    [InlineData("""{"monitors.lathe.limits":[{"field":"w","above":1}]}""", "limits")]
    [InlineData("""{"monitors.lathe.alarm.when":{"leak":[true]}}""", "alarm.when.leak")]
    [InlineData("""{"monitors":[{"dataset":"lathe","alarm":{"when":{"leak":true}}}]}""", "alarm.when.leak")]
    [InlineData("""{"telemetry":[{"name":"lathe","filter":"hall/lathe","states":"leak"}]}""", "states")]
    public void A_wrong_rule_is_refused_and_the_running_monitors_stay_also_after_a_restart(string json, string key)
    {
        var posted = Post(json, """{"monitors.lathe.silentAfter":"2h"}"""u8.ToArray());

        Assert.Contains(key, posted.Report.Refused[0].Key, StringComparison.Ordinal);
        Assert.All([posted, Post(Encoding.UTF8.GetString(posted.Text.Span))], static one =>
            Assert.Equal(["2h", null], one.Configuration.Settings.Watched.Monitors.Select(static monitor => monitor.SilentAfter))
        );
    }

    [Fact]
    public void Whole_items_are_added_and_null_removes_an_item_or_a_key()
    {
        var (whole, report) = Post(
            """
            {"monitors.saw.model":"cnc","monitors.saw":{},"monitors.fan":null,"monitors.lathe.silentAfter":null,
             "telemetry.saw":{"filter":"hall/saw","fields":["v"],"window":{"samples":8}}}
            """
        );

        Assert.Empty(report.Refused);
        Assert.Equal(
            [("lathe", null, null), ("saw", "cnc", (string?)null)],
            whole.Settings.Watched.Monitors.Select(one => (one.Dataset, one.Model, one.SilentAfter))
        );
    }

    [Theory]
    [InlineData("monitors.lathe.silentAfter", "\"soon\"", "monitors.lathe: silentAfter is 'soon'")]
    [InlineData("monitors.lathe.modle", "\"cnc\"", "did you mean 'model'?")]
    [InlineData("monitors.late.model", "\"cnc\"", "monitors has no item 'late'; it has lathe, fan")]
    [InlineData("monitors.lathe.dataset", "\"fan\"", "is the item's name")]
    [InlineData("monitors.lathe", "\"cnc\"", "must be a mapping")]
    [InlineData("telemetry.lathe.fields", "[]", "telemetry.lathe.fields")]
    [InlineData("datasets.inside.path", "\"../../other.csv\"", "dataset 'inside' names")]
    [InlineData("datasets.outside.label", "\"secret\"", "dataset 'outside' names")]
    [InlineData("datasets.inside.label", "\"secret\"", "asks for the label 'secret' of a.csv")]
    [InlineData("datasets.more", """{ "path": "a.csv", "label": "secret" }""", "asks for the label 'secret' of a.csv")]
    [InlineData("datasets", """[{ "name": "inside", "path": "a.csv", "label": "secret" }]""", "asks for the label 'secret' of a.csv")]
    public void A_wrong_change_is_refused_and_stops_nothing(string key, string value, string why)
    {
        var (whole, report) = Post($$"""{"{{key}}":{{value}}}""");

        Assert.Equal(key, Assert.Single(report.Refused).Key);
        Assert.Contains(why, report.Refused[0].Why, StringComparison.Ordinal);
        Assert.Equal(TextOf(Local()), TextOf(whole));

        static string TextOf(AgentConfiguration one) => Encoding.UTF8.GetString(ConfigLayer.Empty("all").With(one.Values).ToJson());
    }

    [Fact]
    public void A_wrong_value_leaves_the_last_good_one()
    {
        var before = Post("""{"monitors.fan.silentAfter":"5m"}""");

        var after = Post("""{"monitors.fan.silentAfter":"soon"}""", before.Text);

        Assert.Equal("5m", after.Configuration.Settings.Watched.Monitors[1].SilentAfter);
    }

    [Fact]
    public void A_dataset_of_the_device_stays_outside_the_data_folder_when_another_changes()
    {
        var (whole, report) = Post("""{"datasets.inside.path":"new.csv"}""");

        Assert.Empty(report.Refused);
        Assert.Equal(
            [_folder["data", "new.csv"], _folder["log.csv"]],
            whole.Settings.Datasets.Values.SelectMany(one => one.Source?.Paths ?? [])
        );
    }

    [Fact]
    public void The_owners_declaration_binds_jobs_after_the_topic_has_removed_the_dataset()
    {
        var (whole, report) = Post("""{"datasets":[]}""");
        var asked = new SourceSpec
        {
            Format = "csv",
            Paths = [_folder["data", "a.csv"]],
            Label = "secret",
        };

        Assert.Empty(report.Refused);
        Assert.Empty(whole.Settings.Datasets);
        Assert.NotNull(whole.Settings.Declared.Refusal(new() { Id = new("look"), Source = asked }));
    }

    [Theory]
    [InlineData("monitors", 0)]
    [InlineData("labels.*", 1)]
    [InlineData("*.model", 1)]
    public void The_policy_for_a_list_holds_for_its_items(string allowed, int refusals)
    {
        var local = Local();

        var posted = TopicConfiguration.Of(local, local, new() { ConfigKeys = [allowed] }, """{"monitors.fan.model":"cnc"}"""u8.ToArray());

        Assert.Equal(refusals, posted.Report.Refused.Count);
        Assert.Equal(refusals == 0 ? "cnc" : null, posted.Configuration.Settings.Watched.Monitors[1].Model);
    }

    private TopicConfiguration Post(string json, ReadOnlyMemory<byte> before = default)
    {
        var local = Local();
        return TopicConfiguration.Of(local, local, new AgentPolicy(), Encoding.UTF8.GetBytes(json), before);
    }

    private AgentConfiguration Local()
    {
        Directory.CreateDirectory(_folder["data"]);
        File.WriteAllText(
            _folder["agent.json"],
            $$"""
            { "name": "gw", "data": "{{_folder["data"]}}",
              "datasets": [{ "name": "inside", "path": "a.csv", "label": "y" },
                           { "name": "outside", "path": "{{_folder["log.csv"]}}", "label": "y" }],
              "telemetry": [{ "name": "lathe", "filter": "hall/lathe", "fields": ["v"], "window": { "samples": 8 } },
                            { "name": "fan", "filter": "hall/fan", "fields": ["v"], "window": { "samples": 8 } }],
              "monitors": [{ "dataset": "lathe", "silentAfter": "1h" }, { "dataset": "fan" }] }
            """
        );
        var local = new ConfigSources { File = _folder["agent.json"], Environment = [] }.Read();
        Assert.Empty(local.Faults);
        return local;
    }
}
