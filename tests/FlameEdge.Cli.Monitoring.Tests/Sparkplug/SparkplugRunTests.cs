using FlameEdge.Cli.Searching;
using FlameEdge.State;
using FlameEdge.Testing;
using static FlameEdge.Cli.Tests.Sparkplug.SparkplugPlant;
using static FlameEdge.Tests.Telemetry.SparkplugBytes;

namespace FlameEdge.Cli.Tests.Sparkplug;

/// <summary>Sparkplug nodes at mosquitto: missed births, historical values and reports by exception.</summary>
[Trait("group", "broker")]
[Collection(VirtualClock.Alone)]
public sealed class SparkplugRunTests
{
    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_node_born_before_the_agent_is_named_until_its_rebirth_and_asked_only_if_allowed(bool asks)
    {
        await using var plant = await StartAsync();
        await plant.SendAsync("NBIRTH", "early", Born(4));
        await using var gateway = await SparkplugGateway.StartAsync(plant, asks);
        await gateway.ReceiveAsync("NBIRTH", "other", Born(4));

        var unread = await gateway.ReceiveAsync("NDATA", "early", Value(1, 5));
        await (asks ? plant.UntilAskedAsync("early") : gateway.ReceiveAsync("NDATA", "early", Value(1, 6)));
        var born = await gateway.ReceiveAsync("NBIRTH", "early", Born(6));
        await gateway.ReceiveAsync("NDEATH", "early", Metric(Name("bdSeq"), LongValue(0)));

        Assert.StartsWith("Sparkplug nodes unread: dairy/early.", unread.Fault, StringComparison.Ordinal);
        Assert.Equal((1L, false), (unread.Dropped["unknown alias"], unread.Dropped.ContainsKey("other device")));
        Assert.Single(gateway.Log, static line => line.Contains("'dairy/early'", StringComparison.Ordinal));
        Assert.Null(born.Fault);
        Assert.Equal("early: is offline", gateway.AlarmOf("early"));
        Assert.Equal(asks, !plant.Commands.IsEmpty);
    }

    [Fact]
    public async Task Each_node_that_may_have_swapped_its_aliases_is_named_as_in_doubt()
    {
        await using var plant = await StartAsync();
        await using var gateway = await RestartAroundSwapAsync(plant, asks: false);

        await gateway.ReceiveAsync("NDATA", "busy", Value(1, 5));
        await gateway.ReceiveAsync("NDATA", "calm", Value(1, 5));
        var status = await gateway.ReceiveAsync("NDATA", "swapped", Value(1, 903));

        Assert.StartsWith("Sparkplug nodes in doubt: dairy/busy, dairy/swapped.", status.Fault, StringComparison.Ordinal);
        Assert.Contains(gateway.Log, static line => line.Contains("'dairy/busy', so this node is in doubt", StringComparison.Ordinal));
        Assert.Contains(gateway.Log, static line => line.Contains("'dairy/swapped'", StringComparison.Ordinal));
        Assert.Empty(plant.Commands);
    }

    [Fact]
    public async Task With_rebirths_a_swapped_alias_never_shows_the_pressure_as_the_temperature()
    {
        await using var plant = await StartAsync();
        await using var gateway = await RestartAroundSwapAsync(plant, asks: true);

        var before = await gateway.ReceiveAsync("NDATA", "swapped", Value(1, 903));
        await plant.UntilAskedAsync("swapped");
        await gateway.ReceiveAsync("NBIRTH", "swapped", Born(5, isSwapped: true));
        var after = await gateway.ReceiveAsync("NDATA", "swapped", Value(1, 904));

        Assert.Equal((0L, 1L), (before.Windows, after.Windows));
        Assert.Equal(5, gateway.ShownOf("swapped"));
        Assert.Null(after.Fault);
    }

    [Fact]
    public async Task Historical_values_give_windows_but_are_not_shown()
    {
        await using var plant = await StartAsync();
        await using var gateway = await SparkplugGateway.StartAsync(plant);
        await gateway.ReceiveAsync("NBIRTH", "vat", Born(4));

        for (var sent = 0; sent < 40; sent++)
        {
            await gateway.ReceiveAsync("NDATA", "vat", Metric(Alias(1), At(plant.Now - 3_600_000), Number(5, 1), DoubleValue(54)));
        }

        Assert.Equal(4, gateway.ShownOf("vat"));
        Assert.Equal(41, (await gateway.StatusAsync()).Windows);
        Assert.Null(gateway.AlarmOf("vat"));
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_value_holds_while_other_metrics_change_unless_it_was_null(bool isNull)
    {
        await using var plant = await StartAsync();
        await using var gateway = await SparkplugGateway.StartAsync(plant);
        await gateway.ReceiveAsync("NBIRTH", "vat", Born(4));
        await gateway.ReceiveAsync("NDATA", "vat", isNull ? Metric(Alias(1), Number(7, 1)) : Value(1, 5));

        for (var sent = 0; sent < 40; sent++)
        {
            await gateway.ReceiveAsync("NDATA", "vat", Value(2, 900 + sent));
        }

        Assert.Equal(isNull ? "no Temp" : null, gateway.AlarmOf("vat")?.Split(": ")[^1]);
    }

    [Fact]
    public async Task A_search_names_an_unread_node_and_finds_it_once_it_may_ask()
    {
        await using var plant = await StartAsync();
        await plant.SendAsync("NBIRTH", "early", Born(4));
        var options = plant.Options;
        options.KeepAlive = TimeSpan.FromHours(10); // The broker measures it on the real clock.
        await using var search = await SensorSearch.StartAsync(
            options,
            sensors: null,
            [],
            "gw-1",
            plant.Clock,
            TestContext.Current.CancellationToken
        );
        await plant.SendAsync("NDATA", "early", Value(1, 5));
        await Eventually.HoldsAsync(() => search.Propose(settings: null).Notes.Any(IsOfUnread));

        search.AllowRebirths(isAllowed: true);
        await plant.UntilAskedAsync("early");
        await plant.SendAsync("NBIRTH", "early", Born(6));
        await plant.Clock.SkipPausesAsync(TimeSpan.FromSeconds(1), () => search.Propose(settings: null).Datasets.Count > 0);

        var proposal = search.Propose(settings: null);
        Assert.True((bool?)Assert.Single(proposal.Datasets).Telemetry["rebirth"]);
        Assert.DoesNotContain(proposal.Notes, IsOfUnread);

        static bool IsOfUnread(string note) => note.StartsWith("Sparkplug nodes unread: dairy/early.", StringComparison.Ordinal);
    }

    private static async Task<SparkplugGateway> RestartAroundSwapAsync(SparkplugPlant plant, bool asks)
    {
        var state = new MemoryStateStore();
        await using (var first = await SparkplugGateway.StartAsync(plant, asks, state))
        {
            await first.ReceiveAsync("NBIRTH", "busy", Born(4));
            await first.ReceiveAsync("NBIRTH", "calm", Born(4));
            await first.ReceiveAsync("NBIRTH", "swapped", Born(4));
            await first.ReceiveAsync("NDATA", "swapped", Value(1, 3));
        }

        await plant.SendAsync("NDATA", "busy", Value(1, 3));
        await plant.SendAsync("NBIRTH", "swapped", Born(4, isSwapped: true));
        return await SparkplugGateway.StartAsync(plant, asks, state);
    }
}
