using System.Text.Json.Nodes;
using FlameEdge.Cli.Watching;
using FlameEdge.Diagnostics;
using FlameEdge.Mqtt;
using FlameEdge.Testing;

namespace FlameEdge.Cli.Tests.Watching;

/// <summary>The files that <c>watch</c> writes.</summary>
public sealed class GatewayFileTests : IDisposable
{
    private static readonly MqttOptions s_plant = new()
    {
        Broker = new("mqtt://plant.example:1884"),
        User = "line",
        Prefix = "works",
    };
    private readonly TemporaryFolder _folder = new();
    private readonly GatewayFile _file;

    public GatewayFileTests() => _file = new(new(_folder["flame-edge"]), s_plant, new());

    public void Dispose() => _folder.Dispose();

    [Theory]
    [InlineData("")]
    [InlineData("{ \"name\": \0\0\0\0")]
    public void A_damaged_file_is_replaced_by_the_last_good_one(string damaged)
    {
        _file.Create("gw-1");
        _file.KeepAsGood();
        File.WriteAllText(_file.Path, damaged);

        Assert.Equal("gw-1", _file.Read().Settings.Name);
        Assert.Equal(damaged, File.ReadAllText(_file.Path));
        Assert.Contains("agent.json.good", _file.Repair(), StringComparison.Ordinal);
        Assert.Equal(File.ReadAllText($"{_file.Path}.good"), File.ReadAllText(_file.Path));
        Assert.Null(_file.Repair());
    }

    [Fact]
    public void A_mistake_of_a_person_is_refused_and_the_last_good_file_is_named()
    {
        _file.Create("gw-1");
        _file.KeepAsGood();
        File.WriteAllText(_file.Path, "{ \"name\": ");

        Assert.Null(_file.Repair());
        Assert.Contains("agent.json.good", Assert.Throws<TopologyException>(_file.Read).Message, StringComparison.Ordinal);
    }

    [Fact]
    [Trait("group", "broker")]
    public void Changes_wait_for_a_full_disk_and_do_not_replace_what_a_person_writes_meanwhile()
    {
        using var disk = SmallDisk.Mount(kilobytes: 64);
        List<string> warnings = [];
        var file = new GatewayFile(new(disk["flame-edge"]), s_plant, new()) { Files = new(warnings.Add) };
        disk.Fill();

        file.Create("gw-1");
        file.Add([("telemetry", Dataset("ovens", "heat"))]);
        Assert.Single(file.Read().Settings.Telemetry.Sources);
        disk.Grow(kilobytes: 256);
        File.WriteAllText(disk["flame-edge/state-path"], "by hand");
        file.Files.WriteWaiting();

        Assert.Contains("ovens", File.ReadAllText(file.Path), StringComparison.Ordinal);
        Assert.Equal("by hand", File.ReadAllText(disk["flame-edge/state-path"]));
        Assert.Equal(2, warnings.Count);
    }

    [Fact]
    public void The_agent_reads_what_was_added_and_gets_the_broker_from_the_options()
    {
        const string Field = "Öl \"warm\" \\ <b>";
        _file.Create("gw-1");

        _file.Add([("telemetry", Dataset("ovens", Field)), ("monitors", new() { ["dataset"] = "ovens" })]);

        var settings = _file.Read().Settings;
        Assert.Equal(("gw-1", "works", "line"), (settings.Name, settings.Prefix, settings.Broker.User));
        Assert.Contains(":1884", $"{settings.Broker.Url}", StringComparison.Ordinal);
        Assert.Equal(_folder["flame-edge/state"], settings.State);
        Assert.Equal([Field], Assert.Single(settings.Telemetry.Sources).Fields);
        Assert.Single(settings.Watched.Monitors);
        Assert.False(File.Exists($"{_file.Path}.before"));
    }

    [Fact]
    public void An_addition_keeps_what_a_person_has_written()
    {
        _file.Create("gw-1");
        const string Edited = """
            { "name": "gw-1", "limits": { "threads": 1 },
              "telemetry": [ { "name": "ovens", "filter": "ovens/1", "fields": ["heat"], "window": { "samples": 7 } } ] }
            """;
        File.WriteAllText(_file.Path, Edited);

        _file.Add([("telemetry", Dataset("fans", "rpm"))]);

        var settings = _file.Read().Settings;
        Assert.Equal([("ovens", 7), ("fans", 1)], settings.Telemetry.Sources.Select(static one => (one.Name, one.Window.Samples ?? 0)));
        Assert.Equal(1, settings.Limits.Threads);
        Assert.Equal(Edited, File.ReadAllText($"{_file.Path}.before"));
    }

    [Theory]
    [InlineData("{ \"name\": ")]
    [InlineData("[]")]
    [InlineData("{ \"name\": \"a\", \"name\": \"b\" }")]
    public void A_broken_file_is_named_and_stays_as_it_is(string text)
    {
        _file.Create("gw-1");
        File.WriteAllText(_file.Path, text);

        var error = Assert.Throws<TopologyException>(() => _file.Add([("telemetry", Dataset("fans", "rpm"))]));

        Assert.StartsWith(_file.Path, error.Message, StringComparison.Ordinal);
        Assert.Equal(text, File.ReadAllText(_file.Path));
    }

    [Fact]
    public void Later_commands_find_the_broker_and_another_broker_does_not_replace_it()
    {
        var path = _folder["flame-edge.json"];

        Assert.Null(ClientFile.Keep(path, s_plant, new()));
        Assert.Null(ClientFile.Keep(path, s_plant, new()));
        var warning = ClientFile.Keep(path, new() { Broker = new("mqtt://test.example") }, new());

        Assert.EndsWith("need --broker mqtt://test.example", warning, StringComparison.Ordinal);
        Assert.Equal(
            """{"broker":"mqtt://plant.example:1884","user":"line","prefix":"works"}""",
            JsonNode.Parse(File.ReadAllText(path))!.ToJsonString()
        );
    }

    private static JsonObject Dataset(string name, string field) =>
        new()
        {
            ["name"] = name,
            ["filter"] = $"{name}/1",
            ["fields"] = new JsonArray(field),
            ["window"] = new JsonObject { ["samples"] = 1 },
            ["features"] = new JsonArray("mean"),
        };
}
