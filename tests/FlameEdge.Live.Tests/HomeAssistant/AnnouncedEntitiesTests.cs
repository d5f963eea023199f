using System.Text.Json.Nodes;
using FlameEdge.Channels;
using FlameEdge.Live.Devices;
using FlameEdge.Live.Devices.Captions;
using FlameEdge.Live.HomeAssistant;
using FlameEdge.Models;
using FlameEdge.Telemetry;
using FlameEdge.Testing;
using Microsoft.Extensions.Time.Testing;

namespace FlameEdge.Tests.Live.HomeAssistant;

/// <summary>Entities come and go with the monitor's settings, and keep their ids.</summary>
public sealed class AnnouncedEntitiesTests
{
    private static readonly MonitorRules s_terms = new()
    {
        Dataset = "ovens",
        Form = new(["x"], string.Empty),
        HasDevices = true,
        RaiseAfter = default,
        ClearAfter = default,
        IsAnnounced = true,
    };

    private static readonly ModelOutputs s_heat = new([]) { Numbers = [new("heat", "°C", 0, 1), new("used", "kWh", 0, 1)] };
    private readonly AnnouncedEntities _entities = new([]);
    private readonly List<string> _log = [];

    [Fact]
    public void Entities_of_a_removed_model_are_removed_but_not_those_of_one_that_is_still_opening()
    {
        Announce(s_terms with { Model = "baking", QuestionsPerDay = 3 }, s_heat);

        Assert.NotNull(Announce(s_terms with { Model = "baking", QuestionsPerDay = 3 }, new([]))["heat_value"]?["uniq_id"]);
        var without = Announce(s_terms, new([]));
        Assert.Equal("""{"p":"sensor"}""", without["heat_value"]?.ToJsonString());

        Assert.Equal("""{"p":"binary_sensor"}""", without["question"]?.ToJsonString());
        Assert.Null(Announce(s_terms, new([]))["heat_value"]);
    }

    [Fact]
    public void A_removal_is_one_message_with_only_the_platform_and_then_one_without_the_entity()
    {
        var entities = new AnnouncedEntities(new() { ["class"] = "sensor" });
        var announcement = new DeviceAnnouncement(new TestBoard(), new("bakery"), s_terms) { Entities = entities };
        var monitor = new DatasetMonitor(s_terms, new FakeTimeProvider(), announcement.Of);

        monitor.NoteMessage("oven-1", FieldSigns.All);
        monitor.Turns.AnnounceAgain();

        var messages = monitor.Turns.TakeDue().Posts.Where(static post => post.Kind == LiveKind.Discovery);
        Assert.Equal(
            ["""{"p":"sensor"}""", null],
            messages.Select(static post => JsonNode.Parse(post.Payload)?["cmps"]?["class"]?.ToJsonString())
        );
        Assert.DoesNotContain("class", entities.Copy().Keys);
    }

    [Fact]
    public void A_unit_gives_a_device_class_only_if_it_can_be_a_measurement()
    {
        var entities = Announce(s_terms with { Model = "baking" }, s_heat);

        Assert.Equal("temperature", (string?)entities["heat_expected"]?["dev_cla"]);
        Assert.Null(entities["used_value"]?["dev_cla"]);
    }

    [Theory]
    [InlineData(null, "flameedge_bakery_ovens_oven-1_alarm")]
    [InlineData("hall", "flameedge_hall_ovens_oven-1_alarm")]
    public void The_agent_s_name_in_ids_can_be_replaced_and_topics_keep_it(string? id, string expected)
    {
        var entities = Announce(s_terms, new([]), id);

        Assert.Equal(expected, (string?)entities["alarm"]?["uniq_id"]);
        Assert.Equal("flameedge/fleet/bakery/alive", (string?)entities["agent"]?["stat_t"]);
        Assert.Equal("flameedge/live/bakery/ovens/oven-1/command", (string?)entities["pause"]?["cmd_t"]);
    }

    [Fact]
    public void The_place_is_the_suggested_area()
    {
        var captions = new DeviceCaptions(DatasetCaptions.None, new() { Place = "Hall 1" });

        var message = new DeviceAnnouncement(new TestBoard(), new("bakery"), s_terms).Of("oven-1", "Oven 1", new([]), captions);

        Assert.Equal("Hall 1", (string?)JsonNode.Parse(message)?["dev"]?["sa"]);
    }

    [Fact]
    public void What_does_not_fit_is_left_out_with_a_warning()
    {
        NumberLabel[] labels = [.. Enumerable.Range(0, 200).Select(static number => new NumberLabel($"zone-{number}", null, 0, 1))];

        var entities = Announce(s_terms with { Model = "baking" }, new([]) { Numbers = labels });

        Assert.NotNull(entities["zone-50_value"]);
        Assert.Null(entities["zone-199_value"]);
        Assert.Contains("does not get all measured values of 'ovens'", _log[0], StringComparison.Ordinal);
    }

    [Fact]
    public void A_forgotten_device_loses_its_announcement_before_its_state()
    {
        var monitor = new DatasetMonitor(s_terms, new FakeTimeProvider(), static (_, _, _, _) => [1]);
        monitor.NoteMessage("oven-1", FieldSigns.All);
        monitor.Turns.TakeDue();

        Assert.Null(monitor.Requests.Command("oven-1", "forget"));

        Assert.Equal([LiveKind.Discovery, LiveKind.State], monitor.Turns.TakeDue().Posts.Take(2).Select(static post => post.Kind));
    }

    [Fact]
    public void A_start_removes_no_measured_value_before_the_model_is_open_though_the_dataset_has_classes()
    {
        var terms = s_terms with { Model = "baking", Classes = ["good", "burnt"] };
        Announce(terms, s_heat);
        var announcement = new DeviceAnnouncement(new TestBoard(), new("bakery"), terms) { Entities = _entities };
        var monitor = new DatasetMonitor(terms, new FakeTimeProvider(), announcement.Of);

        monitor.NoteMessage("oven-1", FieldSigns.All);

        var message = Assert.Single(monitor.Turns.TakeDue().Posts, static post => post.Kind == LiveKind.Discovery).Payload;
        Assert.Equal("°C", (string?)JsonNode.Parse(message)?["cmps"]?["heat_value"]?["unit_of_meas"]);
    }

    [Fact]
    public void The_entities_of_the_last_model_are_removed_however_many_came_before()
    {
        for (var model = 0; model < 10; model++)
        {
            NumberLabel[] labels = [.. Enumerable.Range(0, 40).Select(zone => new NumberLabel($"m{model}-z{zone}", null, 0, 1))];

            var entities = Announce(s_terms with { Model = "baking" }, new([]) { Numbers = labels });

            Assert.Equal(model == 0 ? null : """{"p":"sensor"}""", entities[$"m{model - 1}-z39_value"]?.ToJsonString());
        }

        Assert.Equal(80, _entities.Copy().Keys.Count(static key => key.Contains("-z", StringComparison.Ordinal)));
    }

    [Fact]
    public void Two_measured_values_with_one_level_have_entities_of_their_own()
    {
        var names = Enumerable
            .Range(0, 2000)
            .Select(static number => $"temperature_of_the_baking_chamber_zone_{number}")
            .GroupBy(static name => DeviceName.LevelOf(name))
            .First(static same => same.Count() > 1)
            .ToList();
        NumberLabel[] labels = [.. names.Select(static name => new NumberLabel(name, null, 0, 1))];

        var entities = Announce(s_terms with { Model = "baking" }, new([]) { Numbers = labels });

        Assert.All(names, name => Assert.Single(entities.AsObject(), entity => (string?)entity.Value?["name"] == name));
    }

    [Fact]
    public void A_device_named_all_is_not_taken_for_the_dataset()
    {
        var announcement = new DeviceAnnouncement(new TestBoard(), new("bakery"), s_terms);

        var message = JsonNode.Parse(announcement.Of(DeviceName.LevelOf("all"), "all", new([])));

        Assert.Equal(("all", "Pause"), ((string?)message?["dev"]?["name"], (string?)message?["cmps"]?["pause"]?["name"]));
    }

    private JsonNode Announce(MonitorRules terms, ModelOutputs outputs, string? id = null)
    {
        var announcement = new DeviceAnnouncement(new TestBoard(), new("bakery"), terms)
        {
            Id = id,
            Entities = _entities,
            Warn = _log.Add,
        };
        return JsonNode.Parse(announcement.Of("oven-1", "oven-1", outputs))!["cmps"]!; // Every message has them.
    }
}
