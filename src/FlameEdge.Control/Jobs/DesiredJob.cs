using System.Text.Json;

namespace FlameEdge.Control.Jobs;

/// <summary>An operator's request for a job.</summary>
internal sealed record DesiredJob
{
    /// <summary>
    /// <c>running</c>, <c>paused</c>, <c>stopped</c> or <c>deleted</c>. <c>previous</c> returns to the former model on live data.
    /// <c>withdrawn</c> and <c>accepted</c> decide on <see cref="Version"/>. <c>read</c> asks the controller to answer on the job's channel
    /// <c>spec</c>.
    /// </summary>
    public required string State { get; init; }

    /// <summary>The version that is withdrawn or accepted, such as <c>3fa1c0de</c>.</summary>
    public string? Version { get; init; }

    /// <summary>The job file as JSON, for a submission.</summary>
    public JsonElement? Text { get; init; }

    /// <summary>SHA-256 of the files that the job names. The operator's program sends them to the controller.</summary>
    public IReadOnlyDictionary<string, string>? Files { get; init; }

    /// <summary>
    /// A name for this request. A request that comes again within ten minutes is done once; the job's <c>state</c> repeats the name.
    /// </summary>
    public string? Request { get; init; }
}
