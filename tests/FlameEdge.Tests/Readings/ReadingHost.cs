using FlameEdge.Live.Settings;
using FlameEdge.Testing.Channels;
using FlameEdge.Tests.Hosting;
using Microsoft.Extensions.DependencyInjection;

namespace FlameEdge.Tests.Readings;

/// <summary>A host with one agent whose broker has never been there.</summary>
internal sealed class ReadingHost : IAsyncDisposable
{
    private readonly ClosedPort _closed = new();

    public ReadingHost(Action<FlameEdgeBuilder> add, params (string Key, string Value)[] settings) =>
        Host = new(
            builder => add(builder.AddAgent(static agent => agent.Name = "hall")),
            [("FlameEdge:Mqtt:Broker", $"mqtt://127.0.0.1:{_closed.Number}"), .. settings]
        );

    public static CancellationToken Token => TestContext.Current.CancellationToken;

    public FleetHost Host { get; }

    public FlameEdgeReadings Readings => Host.Program.Services.GetRequiredService<FlameEdgeReadings>();

    /// <summary>Raises an alarm above 80, which ends within a second after the next lower value.</summary>
    public static void LimitOil(MonitorSettings monitor)
    {
        monitor.Limits = [new() { Field = "oil", Above = 80 }];
        monitor.Alarm.ClearAfter = "1ms";
        monitor.Alarm.Checks = [];
    }

    public static async Task<ReadingHost> StartAsync(Action<FlameEdgeBuilder> add, params (string Key, string Value)[] settings)
    {
        var host = new ReadingHost(add, settings);
        await host.Host.StartAsync();
        return host;
    }

    /// <summary>Stops the host, and returns all alarms of its run.</summary>
    public async Task<List<AlarmChange>> StopAsync()
    {
        await Host.Program.StopAsync(Token);
        return await Readings.WatchAlarmsAsync(Token).ToListAsync(Token);
    }

    public async ValueTask DisposeAsync()
    {
        await Host.DisposeAsync();
        _closed.Dispose();
    }
}
