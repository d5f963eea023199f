using FlameEdge.State;
using FlameEdge.Telemetry;
using FlameEdge.Tests.Live.Devices;

namespace FlameEdge.Tests.Live;

/// <summary>Devices, their alarms and pauses, and what people have called usual survive the loss of the database.</summary>
public sealed class DamagedDatabaseTests
{
    private static readonly TimeSpan s_minute = TimeSpan.FromMinutes(1);
    private static readonly TimeSpan s_hour = TimeSpan.FromHours(1);
    private readonly PlayedAgent _agent = PlayedRoom.Of("1h", new() { RaiseAfter = "5m", ClearAfter = "5m" });
    private int _count;

    [Theory]
    [Trait("group", "all")]
    [InlineData(new[] { "usual" }, null)]
    [InlineData(new[] { "usual", """{"from":"2026-03-04T00:00:00Z","class":"unusual"}""" }, "unusual")]
    [InlineData(new string[0], "unusual")]
    public async Task Behaviour_stays_what_people_have_called_it(string[] answers, string? kind)
    {
        await SendAsync(48 * s_hour, 4);
        await SendAsync(20 * s_minute, 12);
        foreach (var answer in answers)
        {
            Assert.Null(_agent.Monitor.Requests.Answer("a", answer));
            await SendAsync(20 * s_minute, 12);
        }

        await SendAsync(s_hour, 4);
        await LoseDatabaseAsync();
        await SendAsync(s_hour, 4);
        Assert.Null(_agent.Alarm("a"));
        await SendAsync(s_hour, 12);

        Assert.Equal(kind, _agent.Alarm("a")?.Kind);
    }

    [Fact]
    public async Task A_device_that_never_sends_again_gets_an_alarm_and_keeps_it()
    {
        await SendAsync(s_minute, 4);

        await LoseDatabaseAsync();
        await _agent.PlayAsync(59 * s_minute, s_minute);
        Assert.Empty(_agent.Raised);
        await _agent.PlayAsync(2 * s_minute, s_minute);
        await LoseDatabaseAsync();
        await _agent.PlayAsync(10 * s_minute, s_minute);

        Assert.Equal("silent", Assert.Single(_agent.Raised).Alarm.Kind);
        Assert.Empty(_agent.Ended);
    }

    [Theory]
    [InlineData("press-1", null)]
    [InlineData("press-1001", null)]
    [InlineData("Hall 2/Press 1", null)]
    [InlineData("press-1001", "rooms/press-1001")]
    [InlineData("Press 1", "rooms/Press 1")]
    public async Task A_device_whose_file_is_damaged_too_gets_an_alarm_until_it_sends_again(string name, string? only)
    {
        var dataset = PlayedRoom.Dataset;
        dataset.Only = only is null ? null : [only];
        await _agent.ChangeAsync(dataset);
        await _agent.PlayAsync(5 * s_minute, s_minute, () => _agent.Measure(4, device: name));
        var level = _agent.Monitor.LevelOf(name);
        Assert.Equal(1, await DamageFilesAsync());

        await LoseDatabaseAsync();
        await _agent.PlayAsync(2 * s_hour, s_minute);
        await _agent.StopAsync();
        await _agent.StartAsync();
        Assert.Equal("silent", _agent.Alarm(level)?.Kind);
        await _agent.PlayAsync(2 * s_hour, s_minute, () => _agent.Measure(4, device: name));

        Assert.Null(_agent.Alarm(level));
        Assert.Single(_agent.Raised);
        Assert.Equal(name, _agent.Shown(level)?.Device);
        Assert.Single(await _agent.State.ListAsync("live", CancellationToken.None));
    }

    [Theory]
    [InlineData(0)]
    [InlineData(1)]
    public async Task Devices_whose_names_have_one_hash_get_their_own_levels_back(int first)
    {
        var alike = Enumerable.Range(0, 5000).Select(static at => $"{(char)('一' + at)}炉").GroupBy(DeviceName.LevelOf);
        string[] names = [.. alike.First(static group => group.Count() == 2)];
        await _agent.PlayAsync(5 * s_minute, s_minute, () => Array.ForEach(names, name => _agent.Measure(4, device: name)));
        var levels = Array.ConvertAll(names, _agent.Monitor.LevelOf);
        Assert.Equal(2, await DamageFilesAsync());

        await LoseDatabaseAsync();
        string[] order = [names[first], names[1 - first]];
        await _agent.PlayAsync(2 * s_hour, s_minute, () => Array.ForEach(order, name => _agent.Measure(4, device: name)));

        Assert.Equal(levels, Array.ConvertAll(names, _agent.Monitor.LevelOf));
        Assert.Empty(_agent.Raised);
    }

    [Fact]
    public async Task An_alarm_for_unusual_behaviour_goes_on_until_the_device_is_as_usual()
    {
        await SendAsync(48 * s_hour, 4);
        await SendAsync(20 * s_minute, 12);

        await LoseDatabaseAsync();
        await SendAsync(2 * s_hour, 12);
        Assert.Equal("unusual", Assert.Single(_agent.Raised).Alarm.Kind);
        Assert.Empty(_agent.Ended);
        await SendAsync(20 * s_minute, 4);

        Assert.Null(_agent.Alarm("a"));
    }

    [Fact]
    public async Task Each_of_many_devices_keeps_its_last_pause_and_a_forgotten_one_stays_away()
    {
        for (var number = 0; number < 40; number++)
        {
            _agent.Measure(4, device: $"d{number}");
        }

        foreach (var (level, command) in new[] { ("all", "pause 1h"), ("all", "pause 8h"), ("d7", "forget") })
        {
            Assert.Null(_agent.Monitor.Requests.Command(level, command));
            await _agent.SecondsAsync(3);
        }

        await LoseDatabaseAsync();
        await _agent.PlayAsync(7 * s_hour, s_hour);

        Assert.Equal([KeyValuePair.Create("paused", 39)], _agent.Monitor.Overview.Count().Devices);
    }

    [Fact]
    public async Task The_file_of_a_device_that_sends_as_usual_is_written_once_a_day()
    {
        await SendAsync(36 * s_hour, 4);
        var versions = new HashSet<string>(StringComparer.Ordinal);

        for (var hour = 0; hour < 48; hour++)
        {
            await SendAsync(s_hour, 4);
            versions.Add(Convert.ToHexString(Assert.Single(await _agent.State.ListAsync("live_devices", CancellationToken.None)).Value));
        }

        Assert.Equal(3, versions.Count);
    }

    private Task SendAsync(TimeSpan length, float celsius) =>
        _agent.PlayAsync(length, s_minute, () => _agent.Measure(celsius + (_count++ % 7 * 0.05f)));

    private async Task<int> DamageFilesAsync()
    {
        var files = await _agent.State.ListAsync("live_devices", CancellationToken.None);
        var changes = files.Select(static file => new StateChange("live_devices", file.Key, "{"u8.ToArray()));
        await _agent.State.CommitAsync([.. changes], CancellationToken.None);
        return files.Count;
    }

    // These collections have no files.
    private async Task LoseDatabaseAsync()
    {
        foreach (var name in new[] { "live", "live_checks", "live_history", "live_states", "live_questions" })
        {
            var rows = await _agent.State.ListAsync(name, CancellationToken.None);
            await _agent.State.CommitAsync([.. rows.Select(row => new StateChange(name, row.Key, null))], CancellationToken.None);
        }

        await _agent.StartAsync();
    }
}
