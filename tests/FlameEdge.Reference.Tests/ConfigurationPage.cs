using System.Text.Json;
using System.Text.RegularExpressions;
using FlameEdge.Agent.Configuration;
using FlameEdge.Live.Settings;
using FlameEdge.Models.Telemetry;
using FlameEdge.Mqtt;
using FlameEdge.Mqtt.Probing;
using FlameEdge.Testing;
using FlameEdge.Topology;

namespace FlameEdge.Reference.Tests;

/// <summary>configuration.md: every key of an agent's configuration, and of the files that it names.</summary>
internal static partial class ConfigurationPage
{
    public static string Write()
    {
        var page = new Markdown(
            "Keys of an agent's configuration",
            "ConfigKeys.cs, TelemetrySettings.cs, MonitorSettings.cs, AgentPolicy.cs and docs/*.schema.json"
        );
        page.Paragraph(
            "[configuration.md](../configuration.md) shows where these keys can stand, and which place counts before another. A "
                + "dot separates the levels: `broker.url` is `{ \"broker\": { \"url\": … } }`."
        );
        page.Paragraph(
            "The column *remote* has the keys that operators can set through the broker. *Next start* means that the agent uses the new value after a restart."
        );
        page.Heading(2, "Agent");
        page.Table(
            ["key", "value", "default", "remote", "meaning"],
            [
                .. ConfigKeys.All.Select(key =>
                    (string[])
                        [
                            $"`{key.Path}`",
                            ValueOf(key),
                            key.Default == "none" ? string.Empty : key.Default,
                            !key.IsRemote ? string.Empty
                            : key.NeedsRestart ? "next start"
                            : "yes",
                            MeaningOf(key),
                        ]
                ),
            ]
        );
        var json = new JsonPage(page);
        json.Write(typeof(TelemetrySettings), "telemetry", 2, new TelemetrySettings());
        json.Write(typeof(MonitorSettings), "monitors", 2, new MonitorSettings());
        json.Write(typeof(AgentPolicy), "Policy file", 2, new AgentPolicy());
        json.Write(typeof(BrokerProfile), "Broker profile", 2, new BrokerProfile());
        json.Write(typeof(BrokerFindings), "Broker probe", 2);
        WriteProfile(page, "Firmware profile", "firmware-profile.schema.json");
        WriteProfile(page, "Sensor profile", "sensor-profile.schema.json");
        return page.ToString();
    }

    private static string MeaningOf(ConfigKey key) =>
        $"{char.ToUpperInvariant(key.Meaning[0])}{key.Meaning[1..]}.{key.Path switch
    {
        "datasets" => " [Its keys](job-file.md#datasets).",
        "telemetry" or "monitors" => $" [Its keys](#{key.Path}).",
        "notify" => " [Its keys](../notify.md#set-it-up).",
        "heartbeat" => " [Its keys](../notify.md#heartbeat).",
        "policy" => " [Its keys](#policy-file).",
        "profile" => " [Its keys](#firmware-profile).",
        "broker.profile" => " [Its keys](#broker-profile).",
        _ => string.Empty,
    }}";

    /// <summary>What may be written, in the words with which the agent refuses anything else.</summary>
    private static string ValueOf(ConfigKey key)
    {
        var place = new SpecPosition("any");
        var refusal = key.Apply(key.Path, key.IsTree ? new SpecScalar(place, "any") : new SpecMapping(place, []), new());
        return Wanted().Match(refusal is [var first, ..] ? first.Message : string.Empty) is { Success: true } match
            ? match.Groups["what"].Value
            : throw new InvalidOperationException($"{key.Path} takes what it cannot be, or does not tell what it must be");
    }

    private static void WriteProfile(Markdown page, string heading, string file)
    {
        using var schema = JsonDocument.Parse(File.ReadAllText(Path.Combine(SharedData.RepositoryRoot, "docs", file)));
        page.Heading(2, heading);
        page.Paragraph(schema.RootElement.GetProperty("description").GetString()!); // It is a text.
        new SchemaPage(schema.RootElement).WriteObject(page, schema.RootElement, $"{heading}: ");
    }

    // Limits beyond a trillion only keep out what is no number.
    [GeneratedRegex(@"but must be (an? )?(?<what>.*?)( to \d{13,})?(;.*)?$", RegexOptions.ExplicitCapture, 60_000)]
    private static partial Regex Wanted();
}
