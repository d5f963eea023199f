namespace FlameEdge.Live.Settings;

/// <summary>Checks the prefix of the topics on which Home Assistant discovers devices.</summary>
internal static class DiscoveryPrefix
{
    // With the four levels that follow, a topic stays within the 256 bytes that hosted brokers allow.
    private const int Longest = 64;

    /// <summary>Describes a valid prefix.</summary>
    public static string Form { get; } =
        $"the discovery prefix of Home Assistant, such as homeassistant: at most {Longest} letters, digits, _, - and /";

    /// <summary>Returns why a text is not a valid prefix; null if it is valid.</summary>
    public static string? Problem(string prefix) =>
        prefix.Length <= Longest && prefix.Split('/').All(IsLevel) ? null : $"it must be {Form}";

    private static bool IsLevel(string level) =>
        level.Length > 0 && level.All(static character => char.IsAsciiLetterOrDigit(character) || character is '_' or '-');
}
