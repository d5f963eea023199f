using System.Text.Json;
using FlameEdge.Channels;
using FlameEdge.Live.Devices;
using FlameEdge.Live.HomeAssistant;
using FlameEdge.Models;
using FlameEdge.Testing;

namespace FlameEdge.Tests.Live.HomeAssistant;

/// <summary>
/// The message keeps to the rules of Home Assistant's documentation for device discovery: one unknown key at its root refuses all of it.
/// </summary>
public sealed class DeviceAnnouncementTests
{
    private static readonly string[] s_root =
    [
        "dev",
        "o",
        "cmps",
        "avty_t",
        "avty_tpl",
        "pl_avail",
        "pl_not_avail",
        "stat_t",
        "cmd_t",
        "qos",
        "e",
    ];
    private static readonly string[] s_common = ["p", "uniq_id", "name", "dev_cla", "json_attr_t", "json_attr_tpl"];

    // What a platform takes beside the common keys; the second list must be there.
    private static readonly Dictionary<string, (string[] May, string[] Must)> s_platforms = new()
    {
        ["binary_sensor"] = (["val_tpl", "stat_t", "avty_tpl"], ["uniq_id"]),
        ["switch"] = (["val_tpl", "cmd_t", "qos", "pl_on", "pl_off", "stat_on", "stat_off"], ["uniq_id", "cmd_t", "qos"]),
        ["sensor"] = (["val_tpl", "stat_cla", "ops"], ["uniq_id"]),
        ["select"] = (["val_tpl", "cmd_t", "qos", "ops"], ["uniq_id", "cmd_t", "qos", "ops"]),
        ["button"] = (["cmd_t", "qos", "pl_prs"], ["uniq_id", "cmd_t", "qos"]),
    };

    [Theory]
    [InlineData("press-1", "press-1", null, 0, "agent, alarm, answer, incident, pause, repaired, sending, test, unusual")]
    [InlineData(
        "press-1-32b1",
        "Press 1 \"left\"",
        "machines.onnx",
        0,
        "agent, alarm, answer, class, incident, pause, repaired, sending, test, unusual"
    )]
    [InlineData(
        "press-1",
        "press-1",
        "machines.onnx",
        300,
        "agent, alarm, answer, class, incident, pause, repaired, sending, test, unusual"
    )]
    [InlineData("press-1", "press-1", "machines.onnx", 3000, "agent, alarm, class, incident, pause, repaired, sending, test, unusual")]
    [InlineData("all", "all", "machines.onnx", 3, "agent, alarm, sending, test")]
    public void The_message_keeps_to_the_documented_form(string level, string name, string? model, int classes, string entities)
    {
        using var message = JsonDocument.Parse(
            Announce(level, name, model, [.. Enumerable.Range(1, classes).Select(number => $"class \"{number}\"")])
        );
        var root = message.RootElement;
        Assert.Empty(root.EnumerateObject().Select(key => key.Name).Except(s_root));
        Assert.Equal(name == "all" ? "presses" : name, root.GetProperty("dev").GetProperty("name").GetString());
        Assert.Equal($"flameedge_line-3_presses_{level}", root.GetProperty("dev").GetProperty("ids")[0].GetString());
        Assert.Equal("FlameEdge", root.GetProperty("o").GetProperty("name").GetString());
        Assert.Equal(entities, string.Join(", ", root.GetProperty("cmps").EnumerateObject().Select(entity => entity.Name).Order()));
        foreach (var entity in root.GetProperty("cmps").EnumerateObject())
        {
            var keys = entity.Value.EnumerateObject().Select(key => key.Name).ToList();
            var (may, must) = s_platforms[entity.Value.GetProperty("p").GetString()!]; // not null: it is a text
            Assert.Empty(keys.Except(s_common).Except(may));
            Assert.Empty(must.Except(keys));

            // An enum sensor must list its values, and only an enum sensor may.
            Assert.Equal(
                entity.Name == "class" && classes is > 0 and < 3000,
                keys.Contains("dev_cla") && entity.Value.GetProperty("dev_cla").GetString() == "enum"
            );
            Assert.Equal(entity.Name == "answer" || (entity.Name == "class" && classes is > 0 and < 3000), keys.Contains("ops"));
        }

        var ids = root.GetProperty("cmps").EnumerateObject().Select(entity => entity.Value.GetProperty("uniq_id").GetString()).ToList();
        Assert.Equal(ids.Count, ids.Distinct().Count());
    }

    [Theory]
    [InlineData(null, "", "", "", "usual, unusual")]
    [InlineData(null, "healthy, bearing", "healthy, bearing", "", "usual, healthy, bearing, unusual")]
    [InlineData("machines.onnx", "", "healthy, bearing", "healthy, bearing", "usual, healthy, bearing, unusual")]
    [InlineData(
        "machines.onnx",
        "healthy, bearing, belt",
        "healthy, bearing",
        "healthy, bearing",
        "usual, healthy, bearing, belt, unusual"
    )]
    [InlineData("machines.onnx", "", "usual, bearing, bearing", "usual, bearing", "usual, bearing, unusual")]
    public void People_answer_with_the_classes_of_the_dataset_or_else_of_the_model(
        string? model,
        string ofDataset,
        string known,
        string shown,
        string answers
    )
    {
        using var message = JsonDocument.Parse(Announce("press-1", "press-1", model, Split(known), Split(ofDataset)));
        var entities = message.RootElement.GetProperty("cmps");

        Assert.Equal(answers, Choices(entities.GetProperty("answer")));
        Assert.Equal(shown, entities.TryGetProperty("class", out var sensor) ? Choices(sensor) : "");
    }

    [Theory]
    [InlineData(
        null,
        "power_expected: power expected in kW, power_value: power in kW, temp-c-b787_expected: temp °C expected, temp-c-b787_value: temp °C"
    )]
    [InlineData(
        60,
        "power_expected: power expected in kW, power_forecast: power in 1h in kW, power_value: power in kW, "
            + "temp-c-b787_expected: temp °C expected, temp-c-b787_forecast: temp °C in 1h, temp-c-b787_value: temp °C"
    )]
    public void Measured_values_are_sensors_with_their_unit(int? minutes, string sensors)
    {
        using var message = JsonDocument.Parse(
            Announce(
                "press-1",
                "press-1",
                "load",
                new ModelOutputs([])
                {
                    Numbers = [new("power", "kW", 0, 1), new("temp °C", null, 0, 1)],
                    Ahead = minutes is { } ahead ? TimeSpan.FromMinutes(ahead) : null,
                }
            )
        );
        var entities = message
            .RootElement.GetProperty("cmps")
            .EnumerateObject()
            .ToDictionary(entity => entity.Name, entity => entity.Value);

        Assert.DoesNotContain("class", entities.Keys);
        Assert.Equal("usual, unusual", Choices(entities["answer"]));
        var found = entities
            .Where(entity => entity.Key.Contains('_', StringComparison.Ordinal))
            .OrderBy(entity => entity.Key, StringComparer.Ordinal)
            .ToList();
        Assert.Equal(
            sensors,
            string.Join(
                ", ",
                found.Select(entity =>
                    $"{entity.Key}: {entity.Value.GetProperty("name")}{(entity.Value.TryGetProperty("unit_of_meas", out var unit) ? $" in {unit}" : "")}"
                )
            )
        );
        Assert.All(found, entity =>
            Assert.Equal(
                ("sensor", "measurement", $"flameedge_line-3_presses_press-1_{entity.Key}"),
                (
                    entity.Value.GetProperty("p").GetString(),
                    entity.Value.GetProperty("stat_cla").GetString(),
                    entity.Value.GetProperty("uniq_id").GetString()
                )
            )
        );
        Assert.Equal(
            "{{ value_json.get('numbers', {}).get('power', {}).get('value', 'None') }}",
            entities["power_value"].GetProperty("val_tpl").GetString()
        );
    }

    [Fact]
    public void Eight_measured_values_are_all_announced()
    {
        using var message = JsonDocument.Parse(
            Announce(
                "press-1",
                "press-1",
                "load",
                new ModelOutputs([])
                {
                    Numbers = [.. Enumerable.Range(1, 8).Select(number => new NumberLabel($"temperature of zone '{number}'", "°C", 0, 1))],
                    Ahead = TimeSpan.FromHours(1),
                }
            )
        );
        var names = message
            .RootElement.GetProperty("cmps")
            .EnumerateObject()
            .Where(entity => entity.Name.Contains('_', StringComparison.Ordinal))
            .Select(entity => entity.Value.GetProperty("name").GetString()!)
            .ToList();
        Assert.Equal(24, names.Count);
        Assert.Equal("temperature of zone '1'", names[0]);
    }

    [Fact]
    public void Each_state_is_a_sensor_and_its_name_stays_text()
    {
        var terms = MonitorRules.Of(new() { Dataset = "presses" }, new() { States = ["it's wet"] });

        using var json = JsonDocument.Parse(new DeviceAnnouncement(new TestBoard(), new("line-3"), terms).Of("a", "a", new([])));

        var sensor = Assert.Single(json.RootElement.GetProperty("cmps").EnumerateObject(), static one =>
            one.Name.EndsWith("_state", StringComparison.Ordinal)
        );
        Assert.Equal(@"{{ value_json.get('states', {}).get('it\u0027s wet', 'None') }}", sensor.Value.GetProperty("val_tpl").GetString());
    }

    private static string[] Split(string classes) => classes.Split(", ", StringSplitOptions.RemoveEmptyEntries);

    private static string Choices(JsonElement entity) =>
        string.Join(", ", entity.GetProperty("ops").EnumerateArray().Select(choice => choice.GetString()));

    private static byte[] Announce(
        string level,
        string name,
        string? model,
        IReadOnlyList<string> classes,
        IReadOnlyList<string>? ofDataset = null
    ) => Announce(level, name, model, new ModelOutputs(classes), ofDataset);

    private static byte[] Announce(string level, string name, string? model, ModelOutputs outputs, IReadOnlyList<string>? ofDataset = null)
    {
        var terms = new MonitorRules
        {
            Dataset = "presses",
            Form = new([], string.Empty),
            HasDevices = true,
            RaiseAfter = default,
            ClearAfter = default,
            Model = model,
            Classes = ofDataset ?? [],
        };
        var json = new DeviceAnnouncement(new TestBoard(), new("line-3"), terms).Of(level, name, outputs);
        Assert.True(json.Length <= LiveTopic.LongestListBytes);
        return json;
    }
}
