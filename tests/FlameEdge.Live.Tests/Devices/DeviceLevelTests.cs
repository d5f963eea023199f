using FlameEdge.Live.Devices;
using FlameEdge.Telemetry;
using FlameEdge.Topology;
using static FlameEdge.Tests.Live.Devices.PlayedRoom;

namespace FlameEdge.Tests.Live.Devices;

/// <summary>Two devices never share a topic, and a device keeps the one that it has.</summary>
public sealed class DeviceLevelTests
{
    private const string Decomposed = "Ku\u0308hlraum";
    private const string Composed = "K\u00FChlraum";

    // Names without Latin letters differ only by their hash.
    private static readonly string[] s_twins =
    [
        .. Enumerable
            .Range(0, 2000)
            .Select(static number => $"\u51B7{(char)(0x4E00 + number)}")
            .GroupBy(DeviceName.LevelOf, StringComparer.Ordinal)
            .First(static names => names.Count() > 1)
            .Take(2),
    ];

    private readonly PlayedAgent _agent = Of(silentAfter: "20s");

    [Fact]
    public async Task The_later_of_two_gets_a_longer_name_and_keeps_it_when_the_first_is_gone()
    {
        var usual = DeviceName.LevelOf(s_twins[0]);
        _agent.Measure(4, device: s_twins[0]);
        await _agent.SecondsAsync(40, () => _agent.Measure(4, device: s_twins[1]));
        var longer = _agent.Monitor.LevelOf(s_twins[1]);

        Assert.Matches("^device-[0-9a-f]{10}$", longer);
        Assert.Equal((usual, s_twins[1]), (Assert.Single(_agent.Raised).Level, _agent.Shown(longer)!.Device));
        Assert.Empty(_agent.Ended);

        _agent.Monitor.Requests.Command(usual, "forget");
        await _agent.TurnAsync();
        await _agent.StartAsync();
        Assert.Equal([longer], _agent.Monitor.Overview.Levels());
    }

    [Fact]
    public async Task The_one_that_a_released_agent_has_stored_keeps_the_topic_though_the_other_sends_first()
    {
        await _agent.StartWithAsync(Stored(s_twins[1]));

        _agent.Measure(4, device: s_twins[0]);

        Assert.Equal(DeviceName.LevelOf(s_twins[1]), _agent.Monitor.LevelOf(s_twins[1]));
        Assert.NotEqual(_agent.Monitor.LevelOf(s_twins[1]), _agent.Monitor.LevelOf(s_twins[0]));
    }

    [Fact]
    public void Two_memories_of_one_topic_get_two_topics()
    {
        var played = new PlayedMonitor(memories: s_twins.Select(static name => new DeviceMemory { Name = name, Dataset = "presses" }));

        played.Turn();

        Assert.Equal(s_twins, played.Monitor.Overview.Levels().Select(level => played.State(level)!.Device));
        Assert.Equal(s_twins[1], Assert.Single(played.Memories).Value.Name);
    }

    [Fact]
    public void A_safe_name_that_another_device_has_as_its_topic_gets_a_safe_longer_one()
    {
        var name = new string('X', 50);
        _agent.Measure(4, device: name);
        var taken = _agent.Monitor.LevelOf(name);

        _agent.Measure(4, device: taken);

        Assert.Equal(2, _agent.Monitor.Overview.Levels().Distinct().Count(SafeName.IsSafe));
    }

    [Fact]
    public async Task A_stored_name_in_decomposed_form_meets_its_device_and_keeps_its_topic()
    {
        await _agent.StartWithAsync(Stored(Decomposed));
        await _agent.SecondsAsync(30, () => _agent.Measure(4, device: Composed));
        await _agent.StopAsync();
        await _agent.StartAsync();
        await _agent.SecondsAsync(30, () => _agent.Measure(4, device: Decomposed));

        Assert.Equal([DeviceName.LevelOf(Decomposed)], _agent.Monitor.Overview.Levels());
        Assert.Empty(_agent.Raised);
    }

    [Fact]
    public async Task Of_two_stored_forms_of_one_name_the_one_that_sends_goes_on()
    {
        await _agent.StartWithAsync(Stored(Composed, silentSeconds: 9000), Stored(Decomposed));

        Assert.Equal([DeviceName.LevelOf(Decomposed)], _agent.Monitor.Overview.Levels());
        Assert.Single(await _agent.State.ListAsync("live", CancellationToken.None));
    }

    private static string Stored(string name, int silentSeconds = 0) =>
        $$"""{"name":"{{name}}","dataset":"rooms","isPosted":true,"watchedSeconds":500,"silentSeconds":{{silentSeconds}}}""";
}
