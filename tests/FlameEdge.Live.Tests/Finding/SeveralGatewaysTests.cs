using FlameEdge.Channels;
using FlameEdge.Telemetry.Finding;

namespace FlameEdge.Tests.Telemetry.Finding;

/// <summary>No device is watched twice: not by two agents, and not by two datasets of one agent.</summary>
public sealed class SeveralGatewaysTests
{
    private const string Model =
        "{'model':'cnc','fields':['vib','load','bar'],'window':{'samples':8,'step':2},'features':['max'],"
        + "'datasetClasses':['ok','bearing']}";

    [Theory]
    [InlineData("factory/+/cnc-2/#", "factory/hall-1/cnc-2/data")]
    [InlineData("factory/+/cnc-2/#", "factory/hall-1/cnc-2/spindle")]
    [InlineData("factory/+/cnc-2/#", "factory/north/cnc-2")]
    public void A_gateway_that_hears_one_machine_reads_only_this_one(string filter, string topic)
    {
        var survey = new PlayedSurvey { Filters = [filter] };
        survey.Machine(topic);

        var dataset = survey.Single();

        Assert.Equal($"cnc {topic} cnc-2", Describe(dataset));
    }

    [Theory]
    [InlineData("pump/7/data", "pump pump/7/data pump/7")]
    [InlineData("plant/pump/12", "pump plant/pump/12 pump/12")]
    [InlineData("line/1/oven", "line line/1/oven oven")]
    public void A_number_on_a_level_of_its_own_names_the_device(string topic, string described)
    {
        var survey = new PlayedSurvey { Filters = [topic] };
        survey.Machine(topic);

        Assert.Equal(described, Describe(survey.Single()));
    }

    [Fact]
    public void A_profile_keeps_to_the_filter_too()
    {
        var survey = new PlayedSurvey { Filters = ["tele/pump/SENSOR"] };
        survey.Send("tele/pump/SENSOR", "{'ENERGY':{'Power':40}}");

        var dataset = survey.Single();

        Assert.Equal("meter tele/pump/SENSOR pump", Describe(dataset));
        Assert.Null(dataset.Telemetry["offlineTopic"]);
    }

    [Theory]
    [InlineData(LiveKind.State, "{}")]
    [InlineData(LiveKind.Devices, "{'datasets':{'cnc':['cnc-1']}}")]
    internal void The_devices_of_another_agent_are_left_out(LiveKind kind, string message)
    {
        var survey = Machines();
        survey.Post("gw-1", "cnc", "cnc-1", kind, message);
        survey.Post("gw-self", "cnc", "cnc-2", LiveKind.State, "{}");

        var proposal = survey.Propose();

        Assert.Equal(["cnc f/cnc-2 cnc-2", "cnc-3 f/cnc-3 cnc-3"], proposal.Datasets.Select(Describe));
        Assert.Equal([new("cnc-1", "watched by gw-1")], proposal.LeftOut);
    }

    [Fact]
    public void A_device_is_free_if_its_state_is_cleared_or_the_other_agent_reads_other_fields()
    {
        var survey = Machines();
        survey.Post("gw-1", "cnc", "cnc-1", LiveKind.State, "{}");
        survey.Post("gw-1", "cnc", "cnc-1", LiveKind.State, string.Empty);
        survey.Post("gw-1", "plugs", "cnc-2", LiveKind.State, "{}");
        survey.Post("gw-1", "plugs", string.Empty, LiveKind.Model, "{'fields':['power'],'window':{'samples':1}}");

        Assert.Equal("cnc f/+ cnc-1 cnc-2 cnc-3", Describe(survey.Single()));
    }

    [Fact]
    public void A_dataset_of_the_same_name_gets_the_fields_window_and_classes_of_the_other_agent()
    {
        var survey = Machines();
        survey.Post("gw-1", "cnc", string.Empty, LiveKind.Model, Model);

        var proposal = survey.Propose();

        Assert.Equal(
            "{'name':'cnc','filter':'f/+','deviceLevel':1,'fields':['vib','load','bar'],'window':{'samples':8,'step':2},"
                + "'features':['max'],'classes':['ok','bearing']}",
            PlayedSurvey.Text(Assert.Single(proposal.Datasets).Telemetry)
        );
        Assert.Equal(["cnc has the fields, window and classes of gw-1."], proposal.Notes);
    }

    [Fact]
    public void Copied_fields_of_plain_values_get_their_topics()
    {
        var survey = new PlayedSurvey();
        survey.Send("f/cnc-2/load", "3");
        survey.Post("gw-1", "cnc", string.Empty, LiveKind.Model, Model);

        Assert.Equal("{'vib':'f/+/vib','load':'f/+/load','bar':'f/+/bar'}", PlayedSurvey.Text(survey.Single().Telemetry["topics"]));
    }

    [Theory]
    [InlineData("{'fields':['rpm'],'window':{'samples':4}}", "cnc-f")]
    [InlineData("{'fields':['load'],'window':{'samples':0}}", "cnc-f")]
    [InlineData("{'model':'cnc'}", "cnc")]
    [InlineData("{'fields':7,'window':[]}", "cnc")]
    [InlineData("[", "cnc")]
    public void A_form_that_does_not_fit_is_not_copied(string model, string name)
    {
        var survey = Machines();
        survey.Post("gw-1", "cnc", string.Empty, LiveKind.Model, model);

        var dataset = survey.Single();

        Assert.Equal((name, "['load','vib']"), (dataset.Name, PlayedSurvey.Text(dataset.Telemetry["fields"])));
    }

    [Fact]
    public void A_later_proposal_has_only_what_is_not_read_yet()
    {
        var survey = Machines();
        var first = survey.Single();
        survey.Machine("f/cnc-4");
        survey.Send("g/cnc-9/air", "{'heat':3}");

        var second = Assert.Single(survey.Propose(first).Datasets);

        Assert.Equal("cnc-air g/+/air cnc-9", Describe(second));
        Assert.Empty(survey.Propose(first, second).Datasets);
    }

    private static PlayedSurvey Machines()
    {
        var survey = new PlayedSurvey();
        Array.ForEach(["f/cnc-1", "f/cnc-2", "f/cnc-3"], survey.Machine);
        return survey;
    }

    private static string Describe(FoundDataset dataset) =>
        $"{dataset.Name} {dataset.Telemetry["filter"]} {string.Join(' ', dataset.Devices)}";
}
