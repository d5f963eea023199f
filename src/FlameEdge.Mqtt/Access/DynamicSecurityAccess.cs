using System.Text;
using System.Text.Json;

namespace FlameEdge.Mqtt.Access;

/// <summary>
/// Writes commands for mosquitto's dynamic security plugin. Each user gets one role and one client, without a password, because
/// certificates identify users.
/// </summary>
internal sealed class DynamicSecurityAccess : IAccessWriter
{
    /// <summary>The topic on which the plugin receives commands.</summary>
    public const string CommandTopic = "$CONTROL/dynamic-security/v1";

    /// <summary>The topic on which the plugin answers.</summary>
    public const string AnswerTopic = CommandTopic + "/response";

    /// <summary>The start of the names of FlameEdge's roles. The user's name follows.</summary>
    internal const string RolePrefix = "flameedge-";

    public string Product => "mosquitto-dynsec";

    public string Advice =>
        $"publish it on {CommandTopic} as an administrator, or let --apply do so; 'already exists' in the answers is harmless";

    public string Write(AccessList list) =>
        Commands(json =>
        {
            foreach (var user in list.Users)
            {
                var role = RolePrefix + user.User;
                Command(json, "createRole", role, null, null);
                Command(json, "modifyRole", role, null, user);
                Command(json, "createClient", null, user.User, null);
                Command(json, "modifyClient", role, user.User, null);
            }
        });

    /// <summary>
    /// Commands that delete users and their roles. Clients are deleted first, because mosquitto crashes if a connected client's role is
    /// deleted.
    /// </summary>
    internal static string Deletion(IReadOnlyList<string> users) =>
        Commands(json =>
        {
            foreach (var user in users)
            {
                Command(json, "deleteClient", null, user, null);
            }

            foreach (var user in users)
            {
                Command(json, "deleteRole", RolePrefix + user, null, null);
            }
        });

    private static string Commands(Action<Utf8JsonWriter> write)
    {
        using var buffer = new MemoryStream();
        using (var json = new Utf8JsonWriter(buffer, new JsonWriterOptions { Indented = true }))
        {
            json.WriteStartObject();
            json.WriteStartArray("commands");
            write(json);
            json.WriteEndArray();
            json.WriteEndObject();
        }

        return Encoding.UTF8.GetString(buffer.ToArray()) + "\n";
    }

    /// <summary>
    /// Writes one command. A create command fails harmlessly if the item exists; the modify command after it sets the content.
    /// </summary>
    private static void Command(Utf8JsonWriter json, string command, string? role, string? client, UserAccess? access)
    {
        json.WriteStartObject();
        json.WriteString("command", command);
        if (client is not null)
        {
            json.WriteString("username", client);
            if (role is not null)
            {
                json.WriteStartArray("roles");
                json.WriteStartObject();
                json.WriteString("rolename", role);
                json.WriteEndObject();
                json.WriteEndArray();
            }
        }
        else
        {
            json.WriteString("rolename", role);
        }

        if (access is not null)
        {
            json.WriteStartArray("acls");
            Acls(json, "publishClientSend", access.Write);
            Acls(json, "publishClientReceive", access.Read);
            Acls(json, "subscribePattern", access.Read);
            Acls(json, "unsubscribePattern", ["#"]);
            json.WriteEndArray();
        }

        json.WriteEndObject();
    }

    private static void Acls(Utf8JsonWriter json, string type, IEnumerable<string> filters)
    {
        foreach (var filter in filters)
        {
            json.WriteStartObject();
            json.WriteString("acltype", type);
            json.WriteString("topic", filter);
            json.WriteBoolean("allow", value: true);
            json.WriteEndObject();
        }
    }
}
