namespace FlameEdge.Live.Playing.Reading;

/// <summary>Names of time zones for messages. Without ICU, .NET knows only the system's own names.</summary>
internal static class ZoneNames
{
    /// <summary>A name that works on this system, as a word of a command.</summary>
    public static string Example => OperatingSystem.IsWindows() ? "\"W. Europe Standard Time\"" : "Europe/Berlin";
}
