using System.Text.Json.Serialization;
using FlameEdge.Models.Description;
using FlameEdge.Planning;

namespace FlameEdge.Running;

/// <summary>The job of a run, as its state keeps it. A resumed run continues with it, so no decision is made twice.</summary>
/// <param name="Text">The job as YAML, with all settings applied; null for a folder in Flame's format.</param>
internal sealed record StoredJob(string? Text)
{
    /// <summary>The hash of the job file that the run began with; null for a planned job.</summary>
    public string? FileHash { get; init; }

    /// <summary>The settings that have changed that file, each <c>name=value</c>.</summary>
    public IReadOnlyList<string> Settings { get; init; } = [];

    /// <summary>The encoding that was named for that file's tables; null for none.</summary>
    public string? Encoding { get; init; }

    /// <summary>The planner's warnings about the score.</summary>
    public IReadOnlyList<FileDoubt> Doubts { get; init; } = [];

    /// <summary>True if the text can run by itself, so that it is saved beside the results.</summary>
    [JsonIgnore]
    public bool IsComplete { get; init; }

    /// <summary>The full path of the job file of this run, which is never replaced; null without one.</summary>
    [JsonIgnore]
    public string? File { get; init; }

    /// <summary>The warnings that apply to a model with these features.</summary>
    public IEnumerable<string> DoubtsAbout(DataDescription? description) =>
        Doubts.Where(doubt => doubt.AppliesTo(description)).Select(static doubt => doubt.Text);
}
