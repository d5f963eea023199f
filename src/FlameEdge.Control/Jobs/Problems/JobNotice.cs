namespace FlameEdge.Control.Jobs.Problems;

/// <summary>An event of a job that people should hear of once. Unlike a problem, it has no end.</summary>
/// <param name="Kind">One of the constants.</param>
/// <param name="Job">The job.</param>
/// <param name="Group">The group whose model it concerns; null for the whole job.</param>
/// <param name="Run">Tells it from an event of the same kind in another run.</param>
/// <param name="Text">What has happened.</param>
internal sealed record JobNotice(string Kind, string Job, string? Group, string Run, string Text)
{
    public const string RefusedVersion = "refused-version";
    public const string ChangedLabels = "changed-labels";

    /// <summary>True once the webhook has it in its queue.</summary>
    public bool IsReported { get; init; }
}
