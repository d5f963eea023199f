using FlameEdge.Live.History;
using FlameEdge.Models.Telemetry;
using FlameEdge.Tests.Live.Alarms;
using static FlameEdge.Tests.Live.Alarms.PlayedPlant;

namespace FlameEdge.Tests.Live.Devices;

/// <summary>Devices after people have changed their names, fields or filters.</summary>
public sealed class CorrectedDeviceTests
{
    private readonly TelemetrySettings _dataset = Datasets(Measuring("'rssi','oil'")).Sources[0];
    private readonly PlayedAgent _agent;

    public CorrectedDeviceTests() =>
        _agent = new(_dataset, Monitors("'silentAfter':'5m','limits':[{'field':'oil','above':80}]").Monitors[0]);

    [Fact]
    public async Task A_given_name_is_in_alarms_and_notifications_also_after_a_kill()
    {
        await using var bench = await _agent.NotifyAsync();
        await PlayAsync(oil: 70);
        Assert.Null(Command("a", "name Öl press"));
        await _agent.TurnAsync();
        await _agent.StartAsync();
        await PlayAsync(oil: 85);

        Assert.Equal("Öl press", _agent.Shown("a")?.Device);
        Assert.Equal(["began Öl press: oil is 85, above the limit of 80"], await bench.LinesAsync());

        Assert.Null(Command("a", "name"));
        await PlayAsync(oil: 85);

        Assert.Equal("a: oil is 85, above the limit of 80", _agent.Alarm("a")?.Text);
        Assert.Single(_agent.Raised);
    }

    [Theory]
    [InlineData("all", "name press")]
    [InlineData("a", "name b")]
    [InlineData("a", "name two\nlines")]
    public async Task A_name_that_would_confuse_is_refused(string level, string command)
    {
        await PlayAsync(oil: 70);

        Assert.NotNull(Command(level, command));
    }

    [Theory]
    [InlineData("plant/b/#")]
    [InlineData("plant/c")]
    public async Task A_device_outside_the_filter_is_freed_without_an_alarm_and_returns_with_its_state(string filter)
    {
        await PlayAsync(oil: 70);
        Command("a", "name Press");
        await LimitAsync([filter]);
        await PlayAsync(oil: 70);
        await _agent.StartAsync();
        await PlayAsync(oil: 70);

        Assert.Null(_agent.Shown("a"));

        await LimitAsync(null);
        await PlayAsync(oil: 70);

        Assert.Equal("Press", _agent.Shown("a")?.Device);
        Assert.Empty(_agent.Raised);
    }

    [Fact]
    public async Task A_device_inside_the_filter_keeps_its_alarm()
    {
        await PlayAsync(oil: 85);
        await LimitAsync(["+/a"]);

        Assert.Equal(["limit"], _agent.Kinds());
        Assert.Null(_agent.Shown("b"));
    }

    [Fact]
    public async Task A_device_whose_name_does_not_show_its_hall_is_watched_once_it_sends_within_the_filter()
    {
        _dataset.Filter = "+/+";
        await _agent.RestartAsync();
        _agent.Send("yard/c", """{"rssi":1,"oil":70}""");
        await PlayAsync(oil: 70, minutes: 2);
        await LimitAsync(["plant/#"]);
        await PlayAsync(oil: 70);
        await _agent.RestartAsync();

        Assert.NotNull(_agent.Shown("a"));
        Assert.Null(_agent.Shown("c"));
        Assert.Empty(_agent.Raised);
    }

    [Fact]
    public async Task The_history_of_a_field_outlasts_changes_of_the_others()
    {
        await PlayAsync(oil: 70);
        var now = _agent.Time.GetUtcNow();

        var rows = await new LiveHistory(_agent.State, "plant", ["oil mean", "amps mean"]).ReadAsync(
            "a",
            now - Hour,
            now,
            CancellationToken.None
        );

        Assert.NotEmpty(rows);
        Assert.All(rows, static row => Assert.Equal([70, float.NaN], row.Values));
    }

    private string? Command(string level, string text) => _agent.Monitor.Requests.Command(level, text);

    private async Task LimitAsync(List<string>? filters)
    {
        await _agent.StopAsync();
        _dataset.Only = filters;
        await _agent.StartAsync();
    }

    private Task PlayAsync(int oil, int minutes = 10) => _agent.PlayAsync(minutes * Minute, Minute, () =>
        {
            _agent.Say($"'rssi':1,'oil':{oil}");
            _agent.Say($"'rssi':1,'oil':70", "b");
        });
}
