using System.Text.Json;
using System.Xml.Linq;
using FlameEdge.Diagnostics;

namespace FlameEdge.Mqtt.Access;

/// <summary>
/// Removes a user from a rights file that an <see cref="IAccessWriter"/> has written. Manual entries for other users stay.
/// </summary>
internal static class RetiredUser
{
    /// <summary>Returns the text without the user; null if the user is not in it.</summary>
    /// <exception cref="TopologyException">The text is malformed, or the product has no rights file.</exception>
    public static string? TakeFrom(string text, string product, string user) =>
        product switch
        {
            "mosquitto" => Without(text, line => IsOfMosquitto(line, user), BeginsOfMosquitto),
            "nats" => Without(
                text,
                line => line.Contains($"user: \"CN={user}\"", StringComparison.Ordinal),
                static line => line.Contains("user: ", StringComparison.Ordinal) || line.Trim() == "]"
            ),
            "emqx" => Without(text, line => line.Contains($"{{username, \"{user}\"}}", StringComparison.Ordinal), static _ => true),
            "hivemq" => OfHiveMq(text, user),
            "embedded" => OfEmbedded(text, user),
            _ => throw new TopologyException($"{product} has no rights file; remove the rights with --apply ADMIN"),
        };

    /// <summary>The lines of a user's part of mosquitto's <c>acl_file</c>; empty if the user is not in it.</summary>
    public static IReadOnlyList<string> PartOfMosquitto(string text, string user) =>
        Split(text, line => IsOfMosquitto(line, user), BeginsOfMosquitto).Part;

    /// <summary>The users in mosquitto's <c>acl_file</c>.</summary>
    public static IReadOnlySet<string> NamesOfMosquitto(string text) =>
        text.Split('\n').Where(BeginsOfMosquitto).Select(line => line["user ".Length..].Trim()).ToHashSet(StringComparer.Ordinal);

    public static bool IsOfMosquitto(string line, string user) => BeginsOfMosquitto(line) && line["user ".Length..].Trim() == user;

    public static bool BeginsOfMosquitto(string line) => line.StartsWith("user ", StringComparison.Ordinal);

    private static string? Without(string text, Predicate<string> begins, Predicate<string> ends) =>
        Split(text, begins, ends) is { Part.Count: > 0 } split ? $"{string.Join('\n', split.Others).TrimEnd('\n')}\n" : null;

    // A user's part runs from a line that begins it up to the line that begins another user's part.
    private static (List<string> Part, List<string> Others) Split(string text, Predicate<string> begins, Predicate<string> ends)
    {
        var part = new List<string>();
        var rest = new List<string>();
        var isUsers = false;
        foreach (var line in text.Split('\n'))
        {
            isUsers = begins(line) || (isUsers && !ends(line));
            (isUsers ? part : rest).Add(line);
        }

        return (part, rest);
    }

    private static string? OfHiveMq(string text, string user)
    {
        try
        {
            var file = XDocument.Parse(text, LoadOptions.PreserveWhitespace);
            var found = file.Descendants("user")
                .Where(entry => entry.Element("name")?.Value == user)
                .Concat(file.Descendants("role").Where(role => role.Element("id")?.Value == user))
                .ToList();
            found.ForEach(entry => entry.Remove());
            return found.Count == 0 ? null : $"{file.Declaration}\n{file}\n";
        }
        catch (System.Xml.XmlException exception)
        {
            throw new TopologyException($"the rights file is no XML: {exception.Message}", exception);
        }
    }

    private static string? OfEmbedded(string text, string user)
    {
        try
        {
            return JsonSerializer.Deserialize(text, AccessJson.Default.AccessList) is { } list && list.Find(user) is not null
                ? new EmbeddedAccess().Write(new([.. list.Users.Where(entry => entry.User != user)]))
                : null;
        }
        catch (JsonException exception)
        {
            throw new TopologyException($"the rights file is not one of the embedded broker: {exception.Message}", exception);
        }
    }
}
