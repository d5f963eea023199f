using System.Text.Json;

namespace FlameEdge.Mqtt.Access.Files;

/// <summary>The embedded broker's access file.</summary>
internal sealed class EmbeddedFormat : IRightsFormat
{
    public IReadOnlyList<UserPart> Read(string text) =>
        [.. Users(text).Select(static user => new UserPart(user.User, new EmbeddedAccess().Write(new([user]))))];

    public string Merge(string fresh, IReadOnlyList<UserPart> former, IReadOnlyList<UserPart> kept) =>
        new EmbeddedAccess().Write(new([.. Users(fresh), .. kept.SelectMany(static part => Users(part.Text))]));

    private static IEnumerable<UserAccess> Users(string text)
    {
        try
        {
            return JsonSerializer.Deserialize(text, AccessJson.Default.AccessList)?.Users.OfType<UserAccess>() ?? [];
        }
        catch (JsonException error)
        {
            throw new FormatException(error.Message, error);
        }
    }
}
