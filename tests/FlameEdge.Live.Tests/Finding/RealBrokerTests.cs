using FlameEdge.Models.Telemetry;
using FlameEdge.Telemetry;
using FlameEdge.Telemetry.Finding;
using FlameEdge.Telemetry.Payloads;
using FlameEdge.Tests.Telemetry.Readings;

namespace FlameEdge.Tests.Telemetry.Finding;

/// <summary>The search at the brokers of many products, and at one with all of them.</summary>
public sealed class RealBrokerTests
{
    private readonly PlayedSurvey _survey = new();

    public static TheoryData<string> Brokers =>
        ["*", .. Directory.GetFiles(WrittenBroker.Folder).Select(static path => Path.GetFileNameWithoutExtension(path))];

    [Theory]
    [MemberData(nameof(Brokers))]
    public void Each_measurement_is_read_once_under_the_name_of_its_device_and_no_junk(string files)
    {
        var broker = new WrittenBroker(files);
        broker.Messages.ForEach(one => _survey.Survey.Add(one.Message, one.Second));

        // All products together need more datasets than one agent has.
        FoundDataset[] datasets = [.. _survey.Propose().Datasets];
        _survey.HasRoom = datasets.Length == TelemetryReading.MaximumCount;
        datasets = _survey.HasRoom ? [.. datasets, .. _survey.Propose(datasets).Datasets] : datasets;

        var expected = broker.Expected.ToHashSet(StringComparer.Ordinal);
        var read = datasets.SelectMany(dataset => Read(dataset, broker).Distinct(StringComparer.Ordinal)).ToList();
        var junk = read.FindAll(one => !expected.Remove(one) && !expected.Remove($"{one}?"));
        var missing = expected.Where(static one => !one.EndsWith('?')).ToList();
        var names = string.Join(' ', datasets.Select(static one => one.Name));
        Assert.True(junk.Count + missing.Count == 0, $"{names} read {string.Join(", ", junk)} and miss {string.Join(", ", missing)}");
        Assert.Empty(_survey.Propose(datasets).Datasets);
    }

    [Theory]
    [InlineData("zigbee2mqtt")]
    [InlineData("tasmota")]
    [InlineData("shelly")]
    [InlineData("victron")]
    [InlineData("things-stack")]
    public void Devices_of_several_kinds_cause_no_warning(string file)
    {
        var messages = new WrittenBroker(file).Messages;
        messages.ForEach(one => _survey.Survey.Add(one.Message, one.Second));

        Assert.All(_survey.Propose().Datasets, dataset =>
        {
            dataset.Telemetry.Remove("name");
            var intake = new PlayedIntake(PlayedSurvey.Text(dataset.Telemetry)[1..^1]);
            messages.ForEach(one => intake.Intake.Take(one.Message));
            Assert.Equal(string.Empty, string.Concat(intake.Log));
        });
    }

    [Theory]
    [InlineData("humid grid NO no2 sensor_NO used_percent channel1", true)]
    [InlineData("battery_voltage battery_current battery_temperature", true)]
    [InlineData("orderNo ORDER_NO operator recipe pid dateCode fwbuildversion cfg_rev DeviceInstance partnumber", false)]
    [InlineData("elapsed unixtime freeheap max_mireds comfort_temperature txInfo.frequency spreadingFactor", false)]
    [InlineData("battery_voltage battery.level power_outage_count restarts", false)]
    public void The_name_of_a_whole_number_tells_whether_it_is_a_measurement(string names, bool isMeasurement)
    {
        _survey.Send("site/bridge/strain", $"{{'load':1{string.Concat(names.Split(' ').Select(static name => $",'{name}':7"))}}}");

        Assert.Equivalent(isMeasurement ? [] : names.Split(' '), _survey.Propose().LeftOut.Select(static one => one.What), strict: true);
    }

    [Theory]
    [InlineData("f/pump/7/data", "pump/7")]
    [InlineData("f/meter-2/ch1 f/meter-2/ch2", "meter-2/ch1 meter-2/ch2")]
    [InlineData("ble2mqtt/balcony", "balcony")]
    [InlineData("home/kitchen/climate", "kitchen")]
    [InlineData("f/oven/plc f/chiller/plc", "chiller oven")]
    public void A_device_gets_a_whole_name_also_if_no_other_has_its_fields(string topics, string devices)
    {
        foreach (var topic in topics.Split(' '))
        {
            _survey.Send(topic, topic.Contains("oven", StringComparison.Ordinal) ? "{'heat':1}" : "{'amps':1}");
        }

        Assert.Equal(devices.Split(' '), _survey.Propose().Datasets.SelectMany(static dataset => dataset.Devices));
    }

    [Fact]
    public void A_later_plug_gets_a_dataset_for_its_probe_and_a_counter_that_starts_anew_gets_none()
    {
        _survey.Send("tele/washer/SENSOR", "{'ENERGY':{'Power':80,'Today':2.5}}");
        var first = _survey.Single();
        _survey.Send("tele/washer/SENSOR", "{'ENERGY':{'Power':80,'Today':0}}");
        _survey.Send("tele/freezer/SENSOR", "{'ENERGY':{'Power':80},'DS18B20':{'Temperature':-18}}");

        Assert.Equal("['DS18B20.Temperature']", PlayedSurvey.Text(Assert.Single(_survey.Propose(first).Datasets).Telemetry["fields"]));
    }

    [Fact]
    public void The_agent_counts_no_loss_for_excepted_topics_and_names_a_member_by_its_key()
    {
        var intake = new PlayedIntake(
            "'filter':'t/+','except':['t/old'],'devicesIn':'Zb','deviceField':'Name',"
                + "'fields':['heat'],'window':{'samples':2},'features':['mean']"
        );

        intake.Send("t/hub", "{'Zb':{'0x1':{'Name':'attic','heat':1},'0x2':{'heat':10}}}");
        intake.Send("t/old", "{'Zb':{'0x2':{'heat':99}}}");
        intake.Send("t/plug", "{'power':5}");
        intake.Send("t/hub", "{'Zb':{'0x7':{'Name':'attic','heat':3},'0x2':{'heat':20}}}");

        Assert.Equal([2, 15], intake.Firsts);
        Assert.Equal("other device 1", intake.Dropped);
    }

    // The agent's reader gets all messages, also those that the search has skipped.
    private static List<string> Read(FoundDataset dataset, WrittenBroker broker)
    {
        var settings = new DatasetDraft(dataset.Telemetry).Settings;
        var reader = new PayloadReader(settings);
        var routes = new TopicRoutes(settings, reader.Fields);
        List<string> read = [];
        foreach (var (_, message) in broker.Messages)
        {
            var route = routes.Of(message.Topic);
            var device = new DeviceNames(settings).Of(message.Topic);
            var plain = route.Own.Where(own => reader.ReadValue(own, message.Payload.Span, new()) is not (null or double.NaN));
            read.AddRange(plain.Select(own => $"{device}: {reader.Fields[own]}"));
            foreach (var samples in route.IsShared ? reader.Read(message.Topic, message.Payload.Span, new()) : [])
            {
                var fields = reader.Fields.Where((_, at) => !Array.TrueForAll(samples.Fields[at], double.IsNaN));
                read.AddRange(fields.Select(name => $"{samples.Device ?? device}: {name}"));
            }

            Array.ForEach(route.OwnStates, state => reader.ReadState(state, message.Topic, message.Payload.Span, new()));
            read.AddRange(reader.States.Found.Select(one => $"{one.Device}: {settings.States?[one.State]}"));
            reader.States.Clear();
        }

        return read;
    }
}
