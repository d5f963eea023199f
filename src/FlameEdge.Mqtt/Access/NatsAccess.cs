using System.Text;

namespace FlameEdge.Mqtt.Access;

/// <summary>
/// Writes the users of a NATS server. Each topic level becomes a token of a subject. MQTT clients also need some of the server's internal
/// subjects.
/// </summary>
internal sealed class NatsAccess : IAccessWriter
{
    /// <summary>Limits a user to MQTT, which demands its certificate. At its own port, NATS 2.9 accepts a user by name alone.</summary>
    internal const string MqttOnly = """allowed_connection_types: ["MQTT", "MQTT_WS"]""";

    public string Product => "nats";

    public string Advice =>
        "include the file in the server's configuration, with verify_and_map in the tls block of mqtt; nats-server --signal reload reads it again";

    public string Write(AccessList list)
    {
        list.RequireFilters(Product, Problem);
        var text = new StringBuilder(
            "# FlameEdge: what is not listed is forbidden. A user is its certificate's subject, as verify_and_map has it.\nauthorization {\n  users = [\n"
        );
        foreach (var user in list.Users)
        {
            text.Append($"    {{ user: \"CN={user.User}\", {MqttOnly}, permissions: {{\n");
            text.Append($"      publish: {{ allow: [{Subjects(user.Write)}] }}\n");

            // With QoS 1, the server feeds a subscription from a stream, over internal subjects.
            text.Append($"      subscribe: {{ allow: [{Subjects(user.Read)}, \"$MQTT.sub.>\"] }}\n    }} }}\n");
        }

        return text.Append("  ]\n}\n").ToString();
    }

    /// <summary>
    /// Converts a filter to a NATS subject. An empty level becomes a slash, and a dot within a level becomes two slashes.
    /// </summary>
    internal static string Subject(string filter)
    {
        var subject = new StringBuilder(filter.Length + 2);
        for (var at = 0; at < filter.Length; at++)
        {
            subject.Append(
                filter[at] switch
                {
                    '/' when subject.Length == 0 || subject[^1] == '.' => "/.",
                    '/' when at == filter.Length - 1 || filter[at + 1] == '/' => "./",
                    '/' => ".",
                    '.' => "//",
                    '+' => "*",
                    '#' => ">",
                    var other => other.ToString(),
                }
            );
        }

        return subject.ToString();
    }

    private static string Subjects(IEnumerable<string> filters) =>
        string.Join(", ", filters.SelectMany(Levels).Distinct().Select(Subject).Select(EmqxAccess.Quote));

    private static string? Problem(string filter) =>
        filter.Contains(' ', StringComparison.Ordinal) ? "NATS refuses all topics with a blank, so the sensor needs another topic"
        : filter.Split('/').Any(static level => level is "*" or ">") ? "* and > are wildcards there"
        : null;

    /// <summary>In MQTT, <c>a/#</c> also matches <c>a</c>. The NATS wildcard matches only lower levels, so both are listed.</summary>
    private static IEnumerable<string> Levels(string filter) =>
        filter.EndsWith("/#", StringComparison.Ordinal) ? [filter[..^2], filter] : [filter];
}
