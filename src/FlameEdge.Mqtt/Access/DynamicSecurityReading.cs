using System.Text.Json;
using FlameEdge.Diagnostics;

namespace FlameEdge.Mqtt.Access;

/// <summary>Parses the answers of mosquitto's dynamic security plugin.</summary>
internal static class DynamicSecurityReading
{
    /// <summary>Returns the refused commands, one line each.</summary>
    /// <param name="answer">The plugin's answer.</param>
    /// <param name="harmless">The end of an error text that means that there was nothing to do.</param>
    public static List<string> Refusals(byte[] answer, string harmless) =>
        [
            .. Responses(answer)
                .Where(response => response.Error is { } error && !error.EndsWith(harmless, StringComparison.Ordinal))
                .Select(response => $"{response.Command}: {response.Error}"),
        ];

    /// <summary>The items of one page of a list.</summary>
    public static List<JsonElement> Page(byte[] answer, string items) =>
        Reading(() =>
        {
            var response = Responses(answer).Single();
            return response.Error is null
                ? response.Whole.GetProperty("data").GetProperty(items).EnumerateArray().ToList()
                : throw new ChannelException(
                    $"the dynamic security plugin does not list its {items}: {response.Error}; use an administrator with the role admin"
                )
                {
                    Fault = ChannelFault.BrokerUnreachable,
                };
        });

    /// <summary>A client's user name, which the plugin requires for every client.</summary>
    public static string NameOfClient(JsonElement client) => Reading(() => client.GetProperty("username").GetString()!);

    /// <summary>The roles that are assigned to a group, or to a client other than the one that FlameEdge made them for.</summary>
    public static HashSet<string?> SharedRoles(IEnumerable<JsonElement> clients, IEnumerable<JsonElement> groups) =>
        [
            .. clients.SelectMany(client =>
                Names(client, "roles", "rolename").Where(role => role != DynamicSecurityAccess.RolePrefix + NameOfClient(client))
            ),
            .. groups.SelectMany(group => Names(group, "roles", "rolename")),
        ];

    /// <summary>The rights that a role grants; null if FlameEdge did not create the role.</summary>
    /// <param name="clients">All clients, by their names.</param>
    /// <param name="shared">The roles that groups or other clients have too.</param>
    public static HeldAccess? Of(JsonElement role, IReadOnlyDictionary<string, JsonElement> clients, IReadOnlySet<string?> shared) =>
        Reading(() =>
        {
            var name = role.GetProperty("rolename").GetString()!; // The plugin requires a name for every role.
            if (!name.StartsWith(DynamicSecurityAccess.RolePrefix, StringComparison.Ordinal))
            {
                return null;
            }

            var rules = role.GetProperty("acls")
                .EnumerateArray()
                .Select(acl =>
                    (
                        Type: acl.GetProperty("acltype").GetString(),
                        Topic: acl.GetProperty("topic").GetString()!,
                        IsAllowed: acl.GetProperty("allow").GetBoolean()
                    )
                )
                .ToList(); // The plugin requires a topic for every rule.
            var acls = rules.Where(rule => rule.IsAllowed).ToLookup(rule => rule.Type, rule => rule.Topic, StringComparer.Ordinal);
            var access = new UserAccess(
                name[DynamicSecurityAccess.RolePrefix.Length..],
                [.. acls["publishClientSend"]],
                [.. acls["publishClientReceive"]]
            );
            var isWhole = access.Read.ToHashSet(StringComparer.Ordinal).SetEquals(acls["subscribePattern"]);
            var hasClient = clients.TryGetValue(access.User, out var client);
            var isOnlyOurs =
                !hasClient
                || (Names(client, "roles", "rolename") is [var only] && only == name && Names(client, "groups", "groupname").Count == 0);
            var obstacle =
                shared.Contains(name) ? $"others have its role {name} too"
                : isOnlyOurs ? null
                : "it has other roles or groups";
            List<string> others =
            [
                .. acls["subscribePattern"].Except(access.Read, StringComparer.Ordinal).Select(HeldAccess.Subscription),
                .. rules
                    .Where(rule => !IsOurs(rule.Type, rule.Topic, rule.IsAllowed))
                    .Select(rule => $"has the rule {rule.Type} {rule.Topic} {(rule.IsAllowed ? "allow" : "deny")}"),
                .. hasClient
                    ? Names(client, "roles", "rolename").Where(other => other != name).Select(other => $"has the role {other}")
                    : [],
            ];
            return new HeldAccess(
                access,
                hasClient && isWhole && isOnlyOurs && others.Count == 0,
                obstacle is null ? null : $"{obstacle}; change it with 'mosquitto_ctrl … dynsec removeClientRole {access.User} {name}'"
            )
            {
                Others = others,
            };
        });

    /// <summary>True if FlameEdge writes rules of this form.</summary>
    private static bool IsOurs(string? type, string topic, bool isAllowed) =>
        isAllowed
        && (type is "publishClientSend" or "publishClientReceive" or "subscribePattern" || (type == "unsubscribePattern" && topic == "#"));

    private static List<string?> Names(JsonElement client, string list, string key) =>
        client.TryGetProperty(list, out var items) ? [.. items.EnumerateArray().Select(item => item.GetProperty(key).GetString())] : [];

    private static List<(string? Command, string? Error, JsonElement Whole)> Responses(byte[] answer) =>
        Reading(() =>
        {
            using var document = JsonDocument.Parse(answer);
            return document
                .RootElement.GetProperty("responses")
                .EnumerateArray()
                .Select(response =>
                    (
                        response.GetProperty("command").GetString(),
                        response.TryGetProperty("error", out var error) ? error.GetString() : null,
                        response.Clone()
                    )
                )
                .ToList();
        });

    private static T Reading<T>(Func<T> read)
    {
        try
        {
            return read();
        }
        catch (Exception exception) when (exception is JsonException or KeyNotFoundException or InvalidOperationException)
        {
            throw new PayloadException("the dynamic security plugin's answer cannot be read; mosquitto 2.0 or newer is needed", exception);
        }
    }
}
