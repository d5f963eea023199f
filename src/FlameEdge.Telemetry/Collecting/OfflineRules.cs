using System.Text;
using System.Text.Json;
using FlameEdge.Models.Telemetry;
using FlameEdge.Telemetry.Payloads;
using FlameEdge.Topology;

namespace FlameEdge.Telemetry.Collecting;

/// <summary>Applies the entries of <c>offlineWhen</c> to a message.</summary>
internal sealed class OfflineRules(TelemetrySettings settings)
{
    private readonly ILookup<string, Report> _byTopic = (settings.OfflineWhen ?? [])
        .SelectMany(static rule => ReportKeys.ReportsOf(rule.Value), static (rule, one) => new Report(rule.Key, rule.Value, one))
        .ToLookup(static report => report.Own.Topic, StringComparer.Ordinal);

    // A home has a topic for each of its devices, so only filters with wildcards are compared one by one.
    private readonly string[] _wildcards = [.. ReportKeys.TopicsOf(settings).Where(static filter => filter.AsSpan().ContainsAny('+', '#'))];

    // The reports whose last message has meant offline.
    private readonly HashSet<TelemetryOfflineRule> _offline = [];

    /// <summary>Each device about which the message has a value, and whether that means offline.</summary>
    public List<(string Device, bool IsOffline)> Read(string topic, ReadOnlySpan<byte> payload)
    {
        if (!PayloadReader.TryFit(ref payload, new()))
        {
            return [];
        }

        var whole = StateText.Of(Encoding.UTF8.GetString(payload));
        try
        {
            var root = payload[0] is (byte)'{' or (byte)'[' ? JsonElement.Parse(payload) : default;
            return
            [
                .. from rule in _wildcards
                    .Where(filter => TopicFilter.Matches(filter, topic))
                    .Append(topic)
                    .SelectMany(filter => _byTopic[filter])
                let text = rule.Path is null ? whole
                : rule.Path.Locate(root)?.Unwrapped is { } hit ? StateText.Of(hit.Element)
                : null
                where text is not null
                select (rule.Device, Note(rule, rule.Own.Is.Exists(value => StateText.AreSame(StateText.Of(value), text)))),
            ];
        }
        catch (Exception error) when (error is JsonException or InvalidOperationException or DecoderFallbackException)
        {
            return [];
        }
    }

    private bool Note(Report report, bool isOffline)
    {
        _ = isOffline ? _offline.Add(report.Own) : _offline.Remove(report.Own);
        return report.Entry.Mode switch
        {
            "all" => ReportKeys.ReportsOf(report.Entry).Any(_offline.Contains),
            "any" => ReportKeys.ReportsOf(report.Entry).All(_offline.Contains),
            _ => isOffline,
        };
    }

    private sealed record Report(string Device, TelemetryOfflineRule Entry, TelemetryOfflineRule Own)
    {
        public JsonPath? Path { get; } = Own.Field is { } path ? new(path) : null;
    }
}
