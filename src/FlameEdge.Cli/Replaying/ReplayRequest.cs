using FlameEdge.Live.Playing.Reading;

namespace FlameEdge.Cli.Replaying;

/// <summary>What the options of <c>watch --file</c> ask for.</summary>
/// <param name="Recording">The files and their columns.</param>
/// <param name="Folder">Takes the picture and the table.</param>
internal sealed record ReplayRequest(RecordingOptions Recording, string Folder)
{
    /// <summary>An agent's configuration; null to assume settings.</summary>
    public string? Telemetry { get; init; }

    /// <summary>The dataset in it, or the name of the assumed one; null for the only one, or for a name after the first file.</summary>
    public string? Dataset { get; init; }

    /// <summary>Changes of the settings, each <c>key=value</c>.</summary>
    public IReadOnlyList<string> Changes { get; init; } = [];

    /// <summary>The file of known faults; null for none.</summary>
    public string? Faults { get; init; }

    /// <summary>When alarms begin to count for the scores; null for a day after each device's first row.</summary>
    public DateTimeOffset? ScoreFrom { get; init; }

    /// <summary>For so long after a fault an alarm is not false.</summary>
    public TimeSpan Slack { get; init; }

    /// <summary>The file for each window's score; null for none.</summary>
    public string? Scores { get; init; }

    /// <summary>The devices whose knowledge an agent gets.</summary>
    public IReadOnlyList<string> Kept { get; init; } = [];

    /// <summary>That agent's state folder; null for the one in its configuration.</summary>
    public string? State { get; init; }

    /// <summary>True for one JSON object in place of the text.</summary>
    public bool IsJson { get; init; }
}
