using System.Text;
using System.Text.Json.Nodes;
using FlameEdge.Cli.Searching;
using FlameEdge.Cli.Watching;
using FlameEdge.Cli.Watching.Fields;
using FlameEdge.Diagnostics;
using FlameEdge.Live.Fields;
using FlameEdge.Testing;

namespace FlameEdge.Cli.Tests.Watching;

/// <summary>How people's corrections and filters change the settings of <c>watch</c>.</summary>
public sealed class FieldChoiceTests : IDisposable
{
    private readonly TemporaryFolder _folder = new();
    private readonly TestClock _time = new(DateTimeOffset.UnixEpoch);
    private readonly SearchFile _kept = new([], []);
    private readonly GatewayFile _file;
    private readonly CollectedSensors _sensors;

    public FieldChoiceTests()
    {
        _file = new(new(_folder["flame-edge"]), new() { Broker = new("mqtt://plant.example") }, new());
        _sensors = new("flameedge", ["#"], "gw-1", _time);
        _file.Create("gw-1");
    }

    private FieldChoice Choice => new(_file, _kept, _sensors);

    public void Dispose() => _folder.Dispose();

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void A_field_that_the_search_has_left_out_is_listed_and_can_be_added(bool isPlain)
    {
        var dataset = Search(isPlain);
        Assert.Equal("uptime", Assert.Single(Choice.List("gw-1").Datasets[0].Fields, static row => row.Why is not null).Name);

        Choice.Add(dataset, "uptime");

        Assert.Contains("uptime", _file.Read().Settings.Telemetry.Sources[0].Fields);
        Assert.Throws<TopologyException>(() => Choice.Add(dataset, "uptime"));
        Assert.Throws<TopologyException>(() => Choice.Add(dataset, "unknown"));
    }

    [Fact]
    public void A_name_and_a_unit_go_into_the_monitor_and_outlast_leaving_the_field_out()
    {
        var dataset = Search(isPlain: false);

        Choice.Describe(dataset, "current", new("Motor", "mA"));
        Choice.Describe(dataset, "current", new(Unit: "A"));
        Choice.LeaveOut(dataset, "current");
        Choice.Add(dataset, "current");
        Assert.Throws<TopologyException>(() => Choice.Describe(dataset, "current", new(Unit: new('A', 17))));

        Assert.Equal(new("Motor", "A"), Choice.List("gw-1").Datasets[0].Fields.Single(static row => row.Name == "current").Shown);
        Choice.Describe(dataset, "current", new(string.Empty, string.Empty));
        Assert.DoesNotContain("shown", _file.ReadJson().ToJsonString(), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void No_search_adds_what_was_left_out_and_a_person_gets_it_back_with_its_rule(bool isPlain)
    {
        Search(isPlain);
        var before = _file.ReadJson();
        var fields = DatasetItem
            .AllIn(before)
            .SelectMany(static item => item.Fields, static (item, name) => (Dataset: item.Name, Name: name))
            .ToList();
        Assert.Contains(fields, static one => one.Name == "smoke");
        foreach (var (dataset, name) in fields)
        {
            Choice.LeaveOut(dataset, name);
            _kept.Write(_folder["search.json"], new());
            Assert.Empty(_sensors.Propose(_file.ReadJson(), SearchFile.Anew(_folder["search.json"]).Earlier).Datasets);
        }

        Assert.Empty(_file.Read().Settings.Telemetry.Sources);

        foreach (var (dataset, name) in fields.GroupBy(static one => one.Dataset, StringComparer.Ordinal).SelectMany(Enumerable.Reverse))
        {
            Choice.Add(dataset, name);
        }

        Assert.True(JsonNode.DeepEquals(before, _file.ReadJson()), $"{_file.ReadJson()}");
    }

    [Fact]
    public void A_filter_lasts_until_a_wider_one_replaces_it()
    {
        Search(isPlain: false);
        var before = File.ReadAllText(_file.Path);

        Assert.Contains("outside", Assert.Single(WatchFilters.Apply(_file, ["yard/#"])), StringComparison.Ordinal);
        WatchFilters.Apply(_file, ["+/oven-1/#"]);
        Assert.Contains("limited to hall/oven-1.", Assert.Single(WatchFilters.Apply(_file, [])), StringComparison.Ordinal);
        Assert.Empty(WatchFilters.Apply(_file, ["#"]));
        Assert.Equal(before, File.ReadAllText(_file.Path));
    }

    [Fact]
    public async Task The_page_gets_the_reply_to_its_request_and_withdraws_one_that_it_gives_up()
    {
        var exchange = new FieldExchange(_folder.Path, _time);
        var asked = exchange.AskAsync(new("oven", "rssi"), CancellationToken.None);
        exchange.Answer(static request => new(request.Id, null, request.Field));
        _time.Advance(FieldExchange.Interval);
        Assert.Equal("rssi", (await asked).Problem);

        using var patience = new CancellationTokenSource();
        var late = exchange.AskAsync(new(), patience.Token);
        await patience.CancelAsync();

        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => late);
        Assert.Empty(Directory.GetFiles(_folder.Path));
    }

    private string Search(bool isPlain)
    {
        for (var step = 0; step < 40; step++)
        {
            _time.Advance(TimeSpan.FromSeconds(1));
            var topic = $"hall/oven-{step % 2}";
            (string Name, string Text)[] values =
            [
                ("temperature", $"18{step % 7}.5"),
                ("current", $"{step % 5}.5"),
                ("uptime", $"{step}"),
                ("smoke", "false"),
                ("ts", $"{1_800_000_000 + step}"),
            ];
            var json = $"{{{string.Join(',', values.Select(static one => $"\"{one.Name}\":{one.Text}"))}}}";
            foreach (var (name, text) in isPlain ? values.Select(one => ($"{topic}/{one.Name}", one.Text)) : [(topic, json)])
            {
                _sensors.Add(new(name, Encoding.UTF8.GetBytes(text)));
            }
        }

        var found = _sensors.Propose(null).Datasets;
        _file.Add([.. found.Select(static one => ("telemetry", one.Telemetry)), .. found.Select(static one => ("monitors", one.Monitor))]);
        return found[0].Name;
    }
}
