using System.Globalization;
using FlameEdge.Tasklets;

namespace SensorCheck;

/// <summary>Compares the summaries of its machines, and replies to each machine that has an odd sensor.</summary>
public static class Checker
{
    // With fewer, the median cannot tell which machine is the odd one.
    private const int FewestMachines = 3;

    /// <summary>The whole program of the role.</summary>
    public static async Task RunAsync(RoleContext context, CancellationToken token)
    {
        var tolerance = double.Parse(context.Role.Settings.GetValueOrDefault("tolerance", "0.5"), CultureInfo.InvariantCulture);
        var channel = context.MessagesOf("compare");

        // A reporter that restarts sends its summary again.
        var received = await channel.ReceiveAsync<Summary>(token).DistinctBy(one => one.From).ToListAsync(token);
        if (received.Count < FewestMachines)
        {
            throw new InvalidOperationException($"A comparison needs {FewestMachines} machines, and {received.Count} have reported");
        }

        var means = received.SelectMany(one => one.Message.Means).ToLookup(mean => mean.Key, mean => mean.Value);
        foreach (var (from, summary) in received)
        {
            foreach (var (sensor, mean) in summary.Means)
            {
                var usual = Median([.. means[sensor].Order()]);
                if (Math.Abs(mean - usual) > tolerance * Math.Abs(usual))
                {
                    await channel.SendAsync(from, new Finding(sensor, mean, usual), token);
                }
            }
        }

        context.Observer.Say(context.Worker.Id, $"compared {string.Join(", ", received.Select(one => one.Message.Machine).Order())}");
    }

    private static double Median(double[] sorted) => (sorted[(sorted.Length - 1) / 2] + sorted[sorted.Length / 2]) / 2;
}
