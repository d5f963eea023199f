using System.Diagnostics.Metrics;
using System.Runtime.CompilerServices;
using FlameEdge.Mqtt;
using FlameEdge.Testing;

namespace FlameEdge.Cli.Tests.Metrics;

/// <summary>docs/metrics.md names the instruments as they are.</summary>
public sealed class MetricsPageTests
{
    [Fact]
    public void The_page_lists_every_instrument_with_its_unit_and_kind()
    {
        using var probe = new MetricsProbe();
        foreach (
            var type in CoreAssemblies
                .Load()
                .Append(typeof(MqttSession).Assembly)
                .SelectMany(one => one.GetTypes())
                .Where(type => type.Name.EndsWith("Metrics", StringComparison.Ordinal) || type.Name == "FlameEdgeMeter")
        )
        {
            RuntimeHelpers.RunClassConstructor(type.TypeHandle);
        }

        var listed = File.ReadLines(Path.Combine(SharedData.RepositoryRoot, "docs", "metrics.md"))
            .Where(line => line.StartsWith("| `flameedge.", StringComparison.Ordinal))
            .Select(line => string.Join(" |", line.Split(" |")[..4]));

        // Tests that run beside this one add examples to a meter of the same name.
        var ours = probe.Instruments.Values.Where(one => !one.Name.StartsWith("example.", StringComparison.Ordinal));
        Assert.Equal(
            ours.Select(one => $"| `{one.Name}` | {one.Unit} | {KindOf(one)} | {one.Description}").Order(StringComparer.Ordinal),
            listed.Order(StringComparer.Ordinal)
        );
    }

    private static string KindOf(Instrument instrument) =>
        instrument.GetType().Name.Split('`')[0].Replace("Observable", string.Empty, StringComparison.Ordinal) switch
        {
            "UpDownCounter" => "up-down counter",
            var kind => kind.ToLowerInvariant(),
        };
}
