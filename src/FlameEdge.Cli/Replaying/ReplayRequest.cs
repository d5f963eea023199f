using FlameEdge.Live.Playing.Reading;

namespace FlameEdge.Cli.Replaying;

/// <summary>The options of <c>watch --file</c>.</summary>
/// <param name="Recording">The files and their columns.</param>
/// <param name="Folder">The output folder for the picture and the table.</param>
internal sealed record ReplayRequest(RecordingOptions Recording, string Folder)
{
    /// <summary>The path of an agent's configuration; null to use assumed settings.</summary>
    public string? Telemetry { get; init; }

    /// <summary>
    /// The dataset's name. If null, the configuration's only dataset is used, or an assumed one is named after the first file.
    /// </summary>
    public string? Dataset { get; init; }

    /// <summary>Changes of the settings, each <c>key=value</c>.</summary>
    public IReadOnlyList<string> Changes { get; init; } = [];

    /// <summary>The file of known faults; null for none.</summary>
    public string? Faults { get; init; }

    /// <summary>The time from which alarms count for the scores; null for a day after each device's first row.</summary>
    public DateTimeOffset? ScoreFrom { get; init; }

    /// <summary>The time after a fault in which an alarm does not count as false.</summary>
    public TimeSpan Slack { get; init; }

    /// <summary>The time after which a false alarm is answered; null for no answers.</summary>
    public TimeSpan? AnswerAfter { get; init; }

    /// <summary>The file for each window's score; null for none.</summary>
    public string? Scores { get; init; }

    /// <summary>The devices whose learned state is stored for an agent.</summary>
    public IReadOnlyList<string> Kept { get; init; } = [];

    /// <summary>The state folder of the agent that receives the learned state; null for the folder in its configuration.</summary>
    public string? State { get; init; }

    /// <summary>True for one JSON object in place of the text.</summary>
    public bool IsJson { get; init; }
}
