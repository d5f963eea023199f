using FlameEdge.Tasklets;
using Microsoft.Extensions.Logging;

namespace SensorCheck;

/// <summary>Runs beside a machine's data. It sends a summary of the rows, and logs the findings that come back.</summary>
public static partial class Reporter
{
    /// <summary>The whole program of the role.</summary>
    public static async Task RunAsync(RoleContext context, CancellationToken token)
    {
        var channel = context.MessagesOf("report");
        var summary = await SummarizeAsync(context, token);
        await channel.SendAsync(summary, token);
        await channel.CompleteAsync(token);

        await foreach (var (_, (sensor, mean, usual)) in channel.ReceiveAsync<Finding>(token))
        {
            LogFinding(context.Logger, sensor, summary.Machine, mean, usual);
        }
    }

    private static async Task<Summary> SummarizeAsync(RoleContext context, CancellationToken token)
    {
        var machine = context.Worker.Dataset ?? throw new InvalidOperationException("The role needs isDataConsumer: true");
        var rows = await context.LoadAsync(machine, token);
        var sensors = context.Description?.Features ?? throw new InvalidOperationException("The dataset needs named columns");
        return new(machine.Value, sensors.Index().ToDictionary(sensor => sensor.Item.Column, sensor => MeanOf(sensor.Index)));

        double MeanOf(int column) => Enumerable.Range(0, rows.Count).Average(row => rows.Features.Span[(row * rows.FeatureCount) + column]);
    }

    [LoggerMessage(Level = LogLevel.Warning, Message = "check the {Sensor} of {Machine}: {Mean:0.0}, usual is {Usual:0.0}")]
    private static partial void LogFinding(ILogger logger, string sensor, string machine, double mean, double usual);
}
