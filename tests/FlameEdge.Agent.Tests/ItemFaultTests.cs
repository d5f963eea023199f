using System.Text;
using FlameEdge.Agent.Configuration;
using FlameEdge.Topology;

namespace FlameEdge.Agent.Tests;

/// <summary>A mistake under <c>telemetry</c> or <c>monitors</c> is one message, with its file and line.</summary>
public sealed class ItemFaultTests
{
    private const string File = """
        {
          "name": "gw-1",
          "telemetry": [{
            "name": "plugs",
            "filter": "plugs/+",
            "fields": ["power"],
            "window": { "samples": 1 }
          }],
          "monitors": [{
            "dataset": "plugs",
            "silentAfter": "5m"
          }]
        }
        """;

    [Theory]
    [InlineData("\"samples\": 1", "\"samples\": 1, \"stepp\": 1", 7, "telemetry[0].window: unknown key 'stepp'")]
    [InlineData("[\"power\"]", "5", 6, "telemetry[0]: fields is")]
    [InlineData("\"filter\": \"plugs/+\",", "", 3, "telemetry[0].filter")]
    [InlineData("5m", "soon", 11, "monitors[0]: silentAfter is")]
    [InlineData("\"dataset\": \"plugs", "\"dataset\": \"plug", 10, "monitors[0].dataset")]
    public void It_is_reported_once_with_its_line(string right, string wrong, int line, string key)
    {
        var text = Encoding.UTF8.GetBytes(File.Replace(right, wrong, StringComparison.Ordinal));

        var fault = Assert.Single(new AgentConfiguration([ConfigLayer.OfJson("file", "agent.json", text)], new KindCatalog()).Faults);

        Assert.StartsWith(FormattableString.Invariant($"agent.json:{line}:"), fault, StringComparison.Ordinal);
        Assert.Contains($": {key}", fault, StringComparison.Ordinal);
    }
}
