using System.Globalization;
using System.Text.Json;
using FlameEdge.Models.Telemetry;
using FlameEdge.Testing;
using FlameEdge.Tests.Hosting;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using static FlameEdge.Tests.Readings.ReadingHost;

namespace FlameEdge.Tests.Readings;

/// <summary>What a program may write, and when.</summary>
[Trait("group", "broker")]
public class ReadingInputTests
{
    [Fact]
    public async Task Each_kind_of_value_means_the_same_in_a_culture_with_a_decimal_comma()
    {
        var culture = (CultureInfo)CultureInfo.InvariantCulture.Clone();
        culture.NumberFormat.NumberDecimalSeparator = ",";
        culture.NumberFormat.NumberGroupSeparator = ".";
        CultureInfo.CurrentCulture = culture;
        await using var host = await StartAsync(static flame => flame.AddReadings("presses").AddMonitor("presses", LimitOil));
        object[] hot = [84.5, 84.5f, 84.5m, "84.5", JsonElement.Parse("84.5"), JsonElement.Parse("\"84.5\""), new[] { 84.5, 84.5 }];
        object?[] harmless = [null, DBNull.Value, JsonElement.Parse("null"), double.NaN, "", true, 8L, "8.45"];

        foreach (var (place, value) in hot.Concat(harmless).Index())
        {
            await host.Readings.WriteAsync(
                "presses",
                $"press-{place}",
                new Dictionary<string, object?> { ["oil"] = value, ["load"] = 1 },
                Token
            );
        }

        var changes = await host.StopAsync();
        Assert.Equal(hot.Index().Select(static one => $"press-{one.Index}"), changes.Select(static change => change.Device).Order());
        Assert.All(changes, static change => Assert.Equal("oil is 84.5, above the limit of 80", change.Text));
    }

    [Fact]
    public async Task A_wrong_dataset_device_value_or_time_is_refused_with_its_name_and_changes_nothing()
    {
        await using var host = await StartAsync(static flame => flame.AddReadings("presses").AddMonitor("presses", LimitOil));
        var readings = host.Readings;
        var tomorrow = TimeProvider.System.GetUtcNow().AddDays(1);
        (string Named, Func<Task> Write)[] wrong =
        [
            ("no dataset 'press'", () => readings.WriteAsync("press", "a", new { oil = 90 }, Token)),
            ("'device'", () => readings.WriteAsync("presses", " ", new { oil = 90 }, Token)),
            ("'device'", () => readings.WriteAsync("presses", "a\nb", new { oil = 90 }, Token)),
            ("has no 'oil'", () => readings.WriteAsync("presses", "a", new { oli = 90 }, Token)),
            ("'oil' is \"90,5\"", () => readings.WriteAsync("presses", "a", new { oil = "90,5" }, Token)),
            ("'load' is \"1,5\"", () => readings.WriteAsync("presses", "a", new { oil = 90, load = "1,5" }, Token)),
            ("'oil' is", () => readings.WriteAsync("presses", "a", new { oil = double.PositiveInfinity }, Token)),
            ("'oil' is", () => readings.WriteAsync("presses", "a", new { oil = DayOfWeek.Monday }, Token)),
            ("'oil' has no samples, or too many", () => readings.WriteAsync("presses", "a", new { oil = new double[65_537] }, Token)),
            ("'load' has 3 samples", () => readings.WriteAsync("presses", "a", new { oil = new int[2], load = new int[3] }, Token)),
            ("too early", () => readings.WriteAsync("presses", "a", new { oil = 90 }, default(DateTimeOffset), Token)),
            ("ahead of this computer's clock", () => readings.WriteAsync("presses", "a", new { oil = 90 }, tomorrow, Token)),
        ];

        foreach (var (named, write) in wrong)
        {
            Assert.Contains(named, (await Assert.ThrowsAsync<ArgumentException>(write)).Message, StringComparison.Ordinal);
        }

        await readings.WriteAsync("presses", "a", new { oil = 60 }, Token);
        await readings.WriteAsync("presses", "a", new { oil = 60, speed = 3 }, Token);
        await Assert.ThrowsAsync<ArgumentException>(() => readings.WriteAsync("presses", "a", new { oil = "90,5" }, Token));
        Assert.Empty(await host.StopAsync());
        Assert.Contains(host.Host.Log.Warnings, static line => line.StartsWith("'presses' does not use speed", StringComparison.Ordinal));
    }

    [Fact]
    public async Task A_missing_value_in_the_first_record_takes_the_kind_of_its_property()
    {
        await using var host = await StartAsync(static flame => flame.AddReadings("presses").AddMonitor("presses", LimitOil));

        await host.Readings.WriteAsync("presses", "a", new Sparse(60, null, null, null, null, null, null), Token);
        await host.Readings.WriteAsync("presses", "a", new Sparse(90, 1, DayOfWeek.Monday, "jam", true, DateTime.UnixEpoch, [2]), Token);

        Assert.Equal("limit", Assert.Single(await host.StopAsync()).Kind);
        await host.Host.LoggedAsync("have the fields oil, Load, Samples, and the states Day, Fault, IsOpen. Other values: Built.");
        Assert.DoesNotContain(host.Host.Log.Warnings, static line => line.Contains("does not use", StringComparison.Ordinal));
    }

    [Fact]
    public async Task A_missing_value_in_the_first_dictionary_is_left_out_with_a_warning()
    {
        await using var host = await StartAsync(static flame => flame.AddReadings("presses").AddMonitor("presses", LimitOil));

        await host.Readings.WriteAsync("presses", "a", new Dictionary<string, object?> { ["oil"] = 60, ["fault"] = null }, Token);
        await host.Readings.WriteAsync("presses", "a", new Dictionary<string, object?> { ["oil"] = 90, ["fault"] = "jam" }, Token);

        Assert.Equal("limit", Assert.Single(await host.StopAsync()).Kind);
        Assert.Contains(host.Host.Log.Warnings, static line => line.StartsWith("'presses' does not use fault,", StringComparison.Ordinal));
    }

    [Fact]
    public async Task A_reading_before_the_start_waits_for_it_and_one_after_the_stop_is_refused()
    {
        await using var host = new ReadingHost(static flame => flame.AddReadings("presses").AddMonitor("presses", LimitOil));

        var early = host.Readings.WriteAsync("presses", "press-1", new { oil = 90 }, Token);
        Assert.False(early.IsCompleted);
        await host.Host.StartAsync();
        await early;

        Assert.Equal(AlarmChangeType.Began, Assert.Single(await host.StopAsync()).Type);
        var late = await Assert.ThrowsAsync<OperationCanceledException>(() =>
            host.Readings.WriteAsync("presses", "a", new { oil = 1 }, Token)
        );
        Assert.Contains("The agent has stopped", late.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_program_that_never_starts_its_host_gets_an_error()
    {
        var clock = new TestClock();
        await using var host = new ReadingHost(flame => flame.AddReadings("presses").Services.AddSingleton<TimeProvider>(clock));

        var write = host.Readings.WriteAsync("presses", "press-1", new { oil = 90 }, Token);
        await Eventually.HoldsAsync(() => clock.HasTimerOf(TimeSpan.FromSeconds(30)));
        clock.Advance(TimeSpan.FromSeconds(30));

        Assert.Contains(
            "Start the host first",
            (await Assert.ThrowsAsync<InvalidOperationException>(() => write)).Message,
            StringComparison.Ordinal
        );
    }

    [Fact]
    public async Task The_failure_of_the_agent_reaches_writers_and_readers()
    {
        using var folder = new TemporaryFolder();
        await File.WriteAllTextAsync(folder["file"], "no folder", Token);
        await using var host = await StartAsync(
            static flame =>
                flame
                    .AddReadings("presses")
                    .Services.Configure<HostOptions>(static options =>
                        options.BackgroundServiceExceptionBehavior = BackgroundServiceExceptionBehavior.Ignore
                    ),
            ("FlameEdge:Agent:state", folder["file", "state"])
        );

        var ofWriter = await Assert.ThrowsAsync<InvalidOperationException>(() =>
            host.Readings.WriteAsync("presses", "a", new { oil = 1 }, Token)
        );
        var ofReader = await Assert.ThrowsAsync<InvalidOperationException>(async () =>
            await host.Readings.WatchAlarmsAsync(Token).CountAsync(Token)
        );

        Assert.Contains(folder["file"], ofWriter.Message, StringComparison.Ordinal);
        Assert.Same(ofWriter.InnerException, ofReader.InnerException);
        await host.Host.LoggedAsync("The readings of 'presses' raise no alarms and give no rows");
    }

    [Fact]
    public async Task Wrong_registrations_are_refused()
    {
        await using var alone = new FleetHost(static flame => flame.AddReadings("presses"));
        await using var misfit = new ReadingHost(static flame =>
            flame.AddReadings("presses", static dataset => dataset.Fields = ["oli"]).AddMonitor("presses", LimitOil)
        );
        Action<TelemetrySettings>[] ofMqtt =
        [
            static one => one.Filter = "a/+",
            static one => one.TimeField = "t",
            static one => one.Label.Topic = "a",
        ];

        Assert.Throws<ArgumentException>(() => alone.Builder.AddReadings("presses"));
        Assert.Throws<ArgumentException>(() => alone.Builder.AddReadings("Presses 2"));
        Assert.All(ofMqtt, configure => Assert.Throws<ArgumentException>(() => alone.Builder.AddReadings("other", configure)));
        Assert.Contains("call AddAgent", await alone.RefusalAsync(), StringComparison.Ordinal);
        Assert.Contains("did you mean 'oli'?", await misfit.Host.RefusalAsync(), StringComparison.Ordinal);
    }

    private sealed record Sparse(double Oil, int? Load, DayOfWeek? Day, string? Fault, bool? IsOpen, DateTime? Built, double[]? Samples);
}
