using FlameEdge.Telemetry;
using FlameEdge.Telemetry.Finding;
using FlameEdge.Telemetry.Finding.Describing;

namespace FlameEdge.Tests.Telemetry.Finding;

/// <summary>The search names each description and report that it does not read, with the reason.</summary>
public sealed class UnreadDescriptionTests
{
    private const string Config = "homeassistant/sensor/1/config";

    [Theory]
    [InlineData(Config, "{'stat_t':", 0, "it is broken")]
    [InlineData(Config, "[1]", 0, "it is broken")]
    [InlineData(Config, "{'stat_t':''}", 0, "it names a topic or a field that is empty")]
    [InlineData("ie/m/j/simatic/v1/s7c1/dp", "{}", DescriptionReader.LargestBytes, "it is larger than 4 MB")]
    [InlineData("homie/a/$name", "A", 1024, "it is larger than 1024 bytes")]
    public void A_description_that_cannot_be_read_is_named_until_it_is_cleared(string topic, string text, int spaces, string why)
    {
        var survey = new PlayedSurvey();

        survey.Send(topic, text + new string(' ', spaces));
        var note = Assert.Single(survey.Survey.Read().Limits);
        survey.Send(topic, string.Empty);

        Assert.StartsWith($"The description on '{topic}' is not read, because {why}", note, StringComparison.Ordinal);
        Assert.Empty(survey.Survey.Read().Limits);
    }

    [Fact]
    public void A_description_beyond_the_bound_of_the_store_is_named()
    {
        var survey = new PlayedSurvey();
        var tags = string.Join(',', Enumerable.Range(0, DescriptionStore.MaxCount).Select(static id => $"{{'id':{id}}}"));
        survey.Send("ie/m/j/a", $"{{'connections':{{'dataPoints':{{'topic':'a','dataPointDefinitions':[{tags}]}}}}}}");
        survey.Send(Config, "{'stat_t':'b'}");

        Assert.Contains(
            $"'{Config}' is not read, because senders describe more",
            Assert.Single(survey.Survey.Read().Limits),
            StringComparison.Ordinal
        );
    }

    [Fact]
    public void Descriptions_hide_no_other_skipped_topic()
    {
        var survey = new PlayedSurvey();
        Enumerable.Range(0, TopicSurvey.MaxTopics).ToList().ForEach(at => survey.Send($"homie/{at}/$name", "A"));
        survey.Send("hall/lamp/set", "ON");

        Assert.Contains(new("hall/lamp/set", "commands"), survey.Survey.Read().Skipped);
    }

    [Theory]
    [InlineData("'avty_t':'links/box1'", "it is outside your topic filters")]
    [InlineData("'avty_t':'io/box1/link','avty_tpl':'{{ value_json.age < 60 }}'", "its template is not understood")]
    public void An_availability_report_that_cannot_be_used_is_named(string keys, string why)
    {
        var survey = new PlayedSurvey { Filters = ["io/#", "homeassistant/#"] };
        survey.Send(Config, $"{{'stat_t':'io/box1','val_tpl':'{{{{ value_json.heat }}}}',{keys}}}");
        survey.Send("io/box1", "{'heat':1.5}");

        var proposal = survey.Propose();

        Assert.Contains($"is not read, because {why}", Assert.Single(proposal.Doubts), StringComparison.Ordinal);
        Assert.DoesNotContain("offline", $"{proposal.Datasets[0].Telemetry}", StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("zigbee2mqtt/plug{0}/availability", 0)]
    [InlineData("links/{0}", 500)]
    public void Each_of_500_devices_gets_its_availability_report(string report, int rules)
    {
        var survey = new PlayedSurvey();
        for (var at = 0; at < 500; at++)
        {
            var topic = report.Replace("{0}", $"{at}", StringComparison.Ordinal);
            survey.Send(
                $"homeassistant/sensor/{at}/config",
                $"{{'stat_t':'zigbee2mqtt/plug{at}','val_tpl':'{{{{ value_json.power }}}}','avty_t':'{topic}'}}"
            );
            survey.Send($"zigbee2mqtt/plug{at}", "{'power':1.5}");
        }

        var proposal = survey.Propose();

        var settings = new DatasetDraft(Assert.Single(proposal.Datasets).Telemetry).Settings;
        Assert.Equal((rules, rules == 0 ? "zigbee2mqtt/+/availability" : null), (settings.OfflineWhen?.Count ?? 0, settings.OfflineTopic));
        Assert.Empty(proposal.Doubts);
    }

    [Fact]
    public void Reports_beyond_the_limit_of_a_dataset_are_counted()
    {
        var unused = new UnusedReports();
        var devices = Enumerable.Range(0, ReportKeys.MaxTopics + 2).Select(static at => new DescribedDevice($"d{at}")).ToList();
        foreach (var device in devices)
        {
            var report = new OfflineReport { Topic = $"links/{device.Name}", Is = ["gone"] };
            device.NoteTopic("io", null, new(), [new("io", "heat") { Offline = report }], Descriptions.None);
        }

        var keys = new DescribedKeys([], []);
        new OfflineChoice([], new(["#"], 1), unused).Add(keys.Telemetry, new(), devices);

        Assert.Equal(ReportKeys.MaxTopics, keys.Telemetry["offlineWhen"]?.AsObject().Count);
        Assert.Contains(
            "(and on 1 more) is not read, because a dataset's 'offlineWhen'",
            Assert.Single(unused.Notes),
            StringComparison.Ordinal
        );
    }
}
