using System.Text;
using FlameEdge.Channels;
using FlameEdge.Testing;
using FlameEdge.Testing.Simulation;

namespace FlameEdge.Tests.Control.Keeping;

/// <summary>The controller alone looks after the configuration, as it must for a released tool.</summary>
[Collection(VirtualClock.Alone)]
public sealed class RetiredConfigTests : IAsyncLifetime
{
    private const string North = """{"labels":{"site":"north"}}""";
    private const string South = """{"labels":{"site":"south"}}""";
    private const string Forgotten = """{"forgotten":{"room-0":true}}""";
    private const string Back = """{"forgotten":{"room-0":false}}""";
    private const string Replaced = """{"forgotten":{"room-0":true},"replaced":{"room-0":"hall"}}""";
    private static readonly TimeSpan s_settling = TimeSpan.FromSeconds(40);
    private readonly SimulatedFleet _fleet = new() { Tick = TimeSpan.FromSeconds(2) };

    public async ValueTask InitializeAsync()
    {
        await _fleet.StartAsync(devices: 1);
        Post("room-0", North);
    }

    public ValueTask DisposeAsync() => _fleet.DisposeAsync();

    [Fact]
    public async Task An_undo_brings_the_text_back_after_a_restart_and_the_loss_of_all_retained_messages()
    {
        Configure(Forgotten);
        Assert.Null(TextOf("room-0"));
        await _fleet.StopControllerAsync();
        _fleet.RestartBroker([]);
        _fleet.StartController();

        Configure(Back);

        Assert.Equal(North, TextOf("room-0"));
        Assert.Empty((await _fleet.ControllerCoreAsync()).Roster.Configs.All);
    }

    [Fact]
    public void An_undo_leaves_a_newer_text_alone()
    {
        Configure(Forgotten);
        Post("room-0", South);

        Configure(Back);

        Assert.Equal(South, TextOf("room-0"));
    }

    [Fact]
    public void A_text_that_the_broker_drops_at_the_undo_is_posted_again_later()
    {
        Configure(Forgotten);
        _fleet.Broker.Loses = static notice => notice.Topic == TopicOf("room-0");
        Configure(Back);
        Assert.Contains(_fleet.Log.Lines, static line => line.Contains("configuration of room-0 stays", StringComparison.Ordinal));

        _fleet.Broker.Loses = null;

        _fleet.PassUntil(() => TextOf("room-0") == North);
    }

    [Fact]
    public void A_text_that_the_controller_has_not_read_is_not_deleted()
    {
        _fleet.Broker.HidesRetained = true;

        Configure(Forgotten);

        Assert.Equal(North, TextOf("room-0"));
    }

    [Theory]
    [InlineData(null, North)]
    [InlineData(South, South)]
    public void A_replacement_gets_the_text_unless_it_has_one(string? own, string expected)
    {
        Post("hall", own ?? string.Empty);

        Configure(Replaced);

        Assert.Equal((null, expected), (TextOf("room-0"), TextOf("hall")));
    }

    [Fact]
    public async Task A_restart_right_after_the_replacement_loses_nothing()
    {
        await _fleet.Devices[0].SwitchOffAsync();
        _fleet.Configure(Replaced);
        _fleet.Pass(_fleet.Tick);
        await _fleet.ReplaceControllerAsync(_fleet.ControllerState);

        _fleet.PassUntil(() => TextOf("hall") == North);
    }

    [Fact]
    public void A_gateway_that_gets_its_name_back_has_the_latest_text()
    {
        Configure(Replaced);
        Post("hall", South);

        Configure("""{"forgotten":{"hall":true},"replaced":{"hall":"room-0"}}""");

        Assert.Equal((South, null), (TextOf("room-0"), TextOf("hall")));
    }

    private static BulletinTopic TopicOf(string agent) => BulletinTopic.OfFleet(new(agent), BulletinKind.Config);

    private void Post(string agent, string text) => _fleet.Broker.Publish(new(TopicOf(agent), Encoding.UTF8.GetBytes(text)));

    private string? TextOf(string agent) =>
        _fleet.Broker.Retained.FirstOrDefault(notice => notice.Topic == TopicOf(agent)) is { } found
            ? Encoding.UTF8.GetString(found.Json.Span)
            : null;

    private void Configure(string json)
    {
        _fleet.Configure(json);
        _fleet.Pass(s_settling);
    }
}
