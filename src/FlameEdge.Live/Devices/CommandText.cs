namespace FlameEdge.Live.Devices;

/// <summary>The parts of a command. Some MQTT clients put quotes around the whole text.</summary>
internal static class CommandText
{
    public static string[] WordsOf(string text) => text.Trim().Trim('"').Split((char[]?)null, StringSplitOptions.RemoveEmptyEntries);

    /// <summary>All that follows the first word, as the person has written it.</summary>
    public static string RestOf(string text)
    {
        var trimmed = text.Trim();
        var bare = trimmed is ['"', .. var inner, '"'] ? inner.Trim() : trimmed;
        return bare.Split((char[]?)null, 2) is [_, var rest] ? rest.Trim() : string.Empty;
    }
}
