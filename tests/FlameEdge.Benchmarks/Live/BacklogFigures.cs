using System.Globalization;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;

namespace FlameEdge.Benchmarks.Live;

/// <summary>How fast an agent with a monitor and a database on disk takes the past readings that a program writes.</summary>
internal static class BacklogFigures
{
    private const string Dataset = "presses";
    private static readonly TimeSpan s_step = TimeSpan.FromMinutes(1);

    /// <summary>Writes the readings a second, by the clock and by processor time. Each device has two values a minute.</summary>
    /// <param name="readings">The readings of all devices.</param>
    public static async Task RunAsync(int readings, int devices, TextWriter output)
    {
        var folder = Directory.CreateTempSubdirectory("backlog-");
        try
        {
            using var host = HostIn(folder.FullName);
            await host.StartAsync();
            var time = TimeProvider.System;
            var (began, used) = (time.GetTimestamp(), Environment.CpuUsage.TotalTime);
            await WriteAsync(host.Services.GetRequiredService<FlameEdgeReadings>(), readings, devices, time.GetUtcNow());
            var byClock = readings / time.GetElapsedTime(began).TotalSeconds;
            var byProcessor = readings / (Environment.CpuUsage.TotalTime - used).TotalSeconds;
            await host.StopAsync();
            await output.WriteLineAsync(
                string.Create(CultureInfo.InvariantCulture, $"{byClock:F0} readings a second, {byProcessor:F0} a processor second")
            );
        }
        finally
        {
            folder.Delete(recursive: true);
        }
    }

    private static IHost HostIn(string folder)
    {
        var builder = Host.CreateEmptyApplicationBuilder(new());
        builder.Configuration.AddInMemoryCollection([new("FlameEdge:Agent:state", folder)]);
        builder.Services.AddFlameEdge(builder.Configuration).AddBroker().AddAgent().AddReadings(Dataset).AddMonitor(Dataset);
        return builder.Build();
    }

    private static async Task WriteAsync(FlameEdgeReadings target, int readings, int devices, DateTimeOffset now)
    {
        string[] names = [.. Enumerable.Range(0, devices).Select(static device => $"press-{device}")];
        var noise = new Random(1);
        var first = now - TimeSpan.FromHours(1) - (s_step * (readings / devices));
        for (var reading = 0; reading < readings; reading++)
        {
            var time = first + (s_step * (reading / devices));
            var load = Math.Sin(2 * Math.PI * time.TimeOfDay.TotalDays);
            var values = new Reading(60 + (3 * load) + noise.NextDouble(), 2 + load + noise.NextDouble());
            await target.WriteAsync(Dataset, names[reading % devices], values, time, CancellationToken.None);
        }
    }

    private sealed record Reading(double Oil, double Vibration);
}
