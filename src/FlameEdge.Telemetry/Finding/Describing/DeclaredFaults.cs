using System.Text;
using System.Text.Json;
using System.Text.Json.Nodes;

namespace FlameEdge.Telemetry.Finding.Describing;

/// <summary>Many senders send a fault's field only during the fault. The search must find such a state before its first message.</summary>
internal static class DeclaredFaults
{
    /// <summary>The topics as if each declared fault had been sent with a normal value. No agent ever reads these messages.</summary>
    public static List<SurveyedTopic> AddTo(List<SurveyedTopic> topics, Descriptions descriptions)
    {
        var all = new OrderedDictionary<string, SurveyedTopic>(
            topics.Select(static topic => KeyValuePair.Create(topic.Name, topic)),
            StringComparer.Ordinal
        );
        foreach (var fault in descriptions.Faults.Where(static fault => !fault.Subject.AsSpan().ContainsAny('+', '#')))
        {
            var normal = fault.Rule?.Normal ?? string.Empty;
            if (!all.TryGetValue(fault.Subject, out var topic))
            {
                var text = fault.Path.Length == 0 ? normal : new JsonObject { [fault.Path] = normal }.ToJsonString();
                all[fault.Subject] = new(fault.Subject, 0, [new(Encoding.UTF8.GetBytes(text), 0, 0, IsRetained: true)]);
            }
            else if (fault.Path.Length > 0 && Completed(topic, fault.Path, normal) is { } payload)
            {
                all[fault.Subject] = topic with { Messages = [.. topic.Messages[..^1], topic.Messages[^1] with { Payload = payload }] };
            }
        }

        return [.. all.Values];
    }

    // The last message with the field; null if a message has it already, or is no object.
    private static byte[]? Completed(SurveyedTopic topic, string field, string normal)
    {
        var path = new JsonPath(field);
        try
        {
            var roots = topic.Messages.Reverse().Select(static message => JsonElement.Parse(message.Payload.Span));
            if (roots.Any(root => root.ValueKind != JsonValueKind.Object || path.Find(root) is not null))
            {
                return null;
            }

            var last = JsonNode.Parse(topic.Messages[^1].Payload.Span);
            last?[field] = normal;
            return Encoding.UTF8.GetBytes($"{last?.ToJsonString()}");
        }
        catch (Exception error) when (error is JsonException or InvalidOperationException or ArgumentException)
        {
            return null;
        }
    }
}
