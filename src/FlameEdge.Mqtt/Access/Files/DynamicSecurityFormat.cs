using System.Text.Json;
using System.Text.Json.Nodes;

namespace FlameEdge.Mqtt.Access.Files;

/// <summary>The commands for mosquitto's dynamic security plugin.</summary>
internal sealed class DynamicSecurityFormat : IRightsFormat
{
    private const string List = "commands";
    private static readonly JsonSerializerOptions s_indented = new() { WriteIndented = true };

    public IReadOnlyList<UserPart> Read(string text)
    {
        try
        {
            return
            [
                .. Commands(JsonNode.Parse(text))
                    .OfType<JsonObject>()
                    .Select(static command => new UserPart(UserOf(command), command.ToJsonString(), command["password"] is not null)),
            ];
        }
        catch (Exception error) when (error is JsonException or ArgumentException or InvalidOperationException)
        {
            throw new FormatException(error.Message, error);
        }
    }

    public string Merge(string fresh, IReadOnlyList<UserPart> former, IReadOnlyList<UserPart> kept)
    {
        var file = JsonNode.Parse(fresh)!; // DynamicSecurityAccess wrote this text, so it is a JSON object.
        var commands = Commands(file);
        foreach (var command in commands.OfType<JsonObject>().Where(static command => command["command"]?.ToString() == "modifyClient"))
        {
            if (former.LastOrDefault(part => part.HasPassword && part.User == UserOf(command)) is { } login)
            {
                command["password"] = JsonNode.Parse(login.Text)?["password"]?.DeepClone();
            }
        }

        foreach (var part in kept)
        {
            commands.Add(JsonNode.Parse(part.Text));
        }

        return $"{file.ToJsonString(s_indented)}\n";
    }

    private static JsonArray Commands(JsonNode? file) =>
        (file as JsonObject)?[List] as JsonArray ?? throw new FormatException($"it has no list '{List}'");

    private static string? UserOf(JsonObject command) =>
        command["username"]?.ToString()
        ?? command["rolename"]?.ToString().Replace(DynamicSecurityAccess.RolePrefix, string.Empty, StringComparison.Ordinal);
}
