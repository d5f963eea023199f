using System.Text.Json;
using FlameEdge.Topology;

namespace FlameEdge.Mqtt.Access;

/// <summary>Parses the answers of RabbitMQ's management plugin about users and their rights.</summary>
internal static class RabbitMqReading
{
    private const string Host = "/";

    /// <summary>Returns the rights of the listed users, and of other users that FlameEdge has set up for this prefix.</summary>
    public static IReadOnlyList<HeldAccess> Of(
        JsonDocument users,
        JsonDocument permissions,
        JsonDocument topics,
        AccessList list,
        string prefix
    )
    {
        var accounts = users.RootElement.EnumerateArray().ToDictionary(user => Text(user, "name"), StringComparer.Ordinal);
        var queues = permissions
            .RootElement.EnumerateArray()
            .Where(IsHere)
            .ToDictionary(given => Text(given, "user"), StringComparer.Ordinal);
        var scheme = new TopicScheme(prefix);
        List<HeldAccess> held = [];
        foreach (
            var given in topics
                .RootElement.EnumerateArray()
                .Where(given => IsHere(given) && Text(given, "exchange") == RabbitMqAccess.Exchange)
        )
        {
            var wanted = list.Find(Text(given, "user"));
            var access = new UserAccess(
                Text(given, "user"),
                Filters(Text(given, "write"), wanted?.Write),
                Filters(Text(given, "read"), wanted?.Read)
            );
            var hasOwnQueues =
                queues.TryGetValue(access.User, out var queue)
                && (Text(queue, "configure"), Text(queue, "write"), Text(queue, "read")) == Expected(access.User);
            if (wanted is not null || (hasOwnQueues && access.Write.Contains(scheme.Alive(new AgentId(access.User)))))
            {
                held.Add(new HeldAccess(access, hasOwnQueues, ObstacleOf(access.User, accounts)));
            }
        }

        return held;
    }

    /// <summary>
    /// In an expression, a dot within a level looks like a slash. So if the expression is the wanted one, the wanted filters are returned.
    /// </summary>
    private static IReadOnlyList<string> Filters(string expression, IReadOnlyList<string>? wanted) =>
        wanted is not null && expression == RabbitMqAccess.Expression(wanted) ? wanted : RabbitMqAccess.Filters(expression);

    private static (string Configure, string Write, string Read) Expected(string user)
    {
        var (configure, use) = RabbitMqAccess.OwnQueues(user);
        return (configure, use, use);
    }

    /// <summary>FlameEdge creates users without a password and without tags, and does not delete other users.</summary>
    private static string? ObstacleOf(string user, Dictionary<string, JsonElement> accounts) =>
        accounts.TryGetValue(user, out var account) && (Text(account, "password_hash").Length > 0 || HasTags(account))
            ? "FlameEdge did not make this user, who has a password or tags; "
                + $"take its rights away with 'rabbitmqctl clear_topic_permissions {user}' and 'rabbitmqctl clear_permissions {user}'"
            : null;

    /// <summary>Tags are a list; releases before 3.9 write them as one text.</summary>
    private static bool HasTags(JsonElement account) =>
        account.TryGetProperty("tags", out var tags)
        && (
            tags.ValueKind == JsonValueKind.Array
                ? tags.EnumerateArray().Any(tag => tag.GetString() is { Length: > 0 })
                : tags.GetString() is { Length: > 0 }
        );

    private static bool IsHere(JsonElement given) => Text(given, "vhost") == Host;

    private static string Text(JsonElement item, string key) =>
        item.TryGetProperty(key, out var value) && value.ValueKind == JsonValueKind.String ? value.GetString()! : string.Empty;
}
