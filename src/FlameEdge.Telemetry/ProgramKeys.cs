namespace FlameEdge.Telemetry;

/// <summary>The settings that mark a dataset whose readings come from the hosting program. Each reading is one JSON message.</summary>
internal static class ProgramKeys
{
    /// <summary>The dataset's <c>filter</c>, and the topic of its messages. The agent does not subscribe to it.</summary>
    public const string Topic = "(program)";

    /// <summary>The dataset's <c>deviceField</c>.</summary>
    public const string Device = "(device)";

    /// <summary>The dataset's <c>timeField</c>, in seconds since 1970.</summary>
    public const string Time = "(time)";
}
