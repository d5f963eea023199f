using System.Security.Cryptography;
using System.Xml;
using System.Xml.Linq;

namespace FlameEdge.Mqtt.Access.Files;

/// <summary>The <c>credentials.xml</c> of HiveMQ's file role based access control extension.</summary>
internal sealed class HiveMqFormat : IRightsFormat
{
    // The extension's hashes are SALT:ITERATIONS:HASH, with SHA-512 and by default 100 iterations.
    private const int SaltBytes = 32;
    private const int Iterations = 100;
    private const int HashBytes = 64;

    /// <summary>Returns one part for each user, with the user's roles.</summary>
    public IReadOnlyList<UserPart> Read(string text)
    {
        try
        {
            var file = XDocument.Parse(text);
            var roles = file.Descendants("role").ToLookup(static role => role.Element("id")?.Value);
            return
            [
                .. file.Descendants("user")
                    .Select(user => new UserPart(
                        user.Element("name")?.Value,
                        new XElement("part", user, user.Descendants("id").SelectMany(id => roles[id.Value])).ToString(),
                        user.Element("password")?.Value is { Length: > 0 }
                    )),
            ];
        }
        catch (XmlException error)
        {
            throw new FormatException(error.Message, error);
        }
    }

    public string Merge(string fresh, IReadOnlyList<UserPart> former, IReadOnlyList<UserPart> kept)
    {
        var passwords = former
            .Where(static part => part.HasPassword)
            .ToLookup(static part => part.User, static part => XElement.Parse(part.Text).Descendants("password").First().Value);
        if (passwords.Count + kept.Count == 0)
        {
            return fresh;
        }

        var file = XDocument.Parse(fresh);
        var users = file.Root!.Element("users")!;
        var roles = file.Root.Element("roles")!; // HiveMqAccess wrote this text, so the elements exist.
        foreach (var part in kept.Select(static part => XElement.Parse(part.Text)))
        {
            var known = roles.Elements().Select(static role => role.Element("id")?.Value).ToHashSet(StringComparer.Ordinal);
            users.Add(part.Element("user"));
            roles.Add(part.Elements("role").Where(role => !known.Contains(role.Element("id")?.Value)));
        }

        // One empty password would make the extension ignore a file that is in use.
        foreach (var user in users.Elements().Where(_ => passwords.Count > 0))
        {
            user.SetElementValue("password", passwords[user.Element("name")?.Value].FirstOrDefault() ?? UnknownHash());
        }

        return $"{file.Declaration}\n{file}\n";
    }

    private static string UnknownHash() => $"{Random(SaltBytes)}:{Iterations}:{Random(HashBytes)}";

    private static string Random(int bytes) => Convert.ToBase64String(RandomNumberGenerator.GetBytes(bytes));
}
