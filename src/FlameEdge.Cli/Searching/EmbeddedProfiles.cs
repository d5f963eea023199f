using System.Text.Json.Nodes;
using FlameEdge.Telemetry.Finding;

namespace FlameEdge.Cli.Searching;

/// <summary>The sensor profiles that are part of the tool.</summary>
internal static class EmbeddedProfiles
{
    private const string Start = "FlameEdge.Cli.Profiles.";

    /// <summary>Reads all embedded profiles, sorted by name.</summary>
    public static List<KnownSender> Read() =>
        [
            .. typeof(EmbeddedProfiles)
                .Assembly.GetManifestResourceNames()
                .Where(static name => name.StartsWith(Start, StringComparison.Ordinal))
                .Select(Read)
                .OfType<KnownSender>()
                .OrderBy(static profile => profile.Name, StringComparer.Ordinal),
        ];

    private static KnownSender? Read(string resource)
    {
        using var stream = typeof(EmbeddedProfiles).Assembly.GetManifestResourceStream(resource) ?? Stream.Null;
        return KnownSender.Of(JsonNode.Parse(stream));
    }
}
