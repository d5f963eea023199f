using FlameEdge.Live.Notifying;
using FlameEdge.Topology;

namespace FlameEdge.Agent.Configuration;

/// <summary>Reads the key <c>pageUrl</c>. An address with a secret is an error, so that the secret does not stay in the file.</summary>
internal static class PageUrlKey
{
    public const string Name = "pageUrl";

    /// <summary>Puts the page's address into the settings.</summary>
    public static void Read(FieldValue value, AgentSettings to)
    {
        const string Wanted = $"{PageLink.Wanted}; remove any user, password and '?key=' from it";
        to.PageUrl = value.Text(Wanted, static text => Clean(text) is not null) is { } given ? Clean(given) : null;
    }

    private static string? Clean(string text) => PageLink.TryParse(text, out var page, out var hadSecret) && !hadSecret ? page : null;
}
