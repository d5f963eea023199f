using FlameEdge.Topology;

namespace FlameEdge.Control.Jobs.Results;

/// <summary>The fields that the controller reads from an agent's report on the model of a telemetry dataset.</summary>
/// <param name="Model">The model in use, such as <c>machines@3fa1c0de</c>. Without one, the name in the monitor's settings.</param>
/// <param name="Trial">A newer model on trial.</param>
/// <param name="Refused">Why a model cannot be used. The text names the model.</param>
/// <param name="Verdicts">The monitor's votes.</param>
internal sealed record ModelNote(string? Model, ModelNoteTrial? Trial, string? Refused, IReadOnlyList<ModelNoteVerdict?>? Verdicts)
{
    private const string FailedTrial = " was tried and is not used: ";

    /// <summary>The job that the monitor names; null if it uses a file.</summary>
    public string? Job() => LearnedModelName.Read(Model ?? string.Empty)?.Job;

    /// <summary>Why the monitor cannot use its model; null if it can, or has only refused a newer one.</summary>
    public string? Fault() => Refused?.Contains(FailedTrial, StringComparison.Ordinal) == false ? Refused : null;

    /// <summary>The version in use, as <c>JOB@VERSION</c>; null for none.</summary>
    public string? Used() =>
        LearnedModelName.Read(Model ?? string.Empty) is { Version: { } version } name
        && Fault()?.Contains($"{name.Job}@{LearnedModelName.VersionOf(version)}", StringComparison.Ordinal) != true
            ? LearnedModelName.Of(name.Job, version)
            : null;

    /// <summary>True if the monitor has voted for this version.</summary>
    public bool Accepts(string version) => VerdictOn(version)?.Accepts == true;

    /// <summary>Why the monitor has voted against this version; null if it has not.</summary>
    public string? Objection(string version) =>
        Used() == version ? null
        : VerdictOn(version) is { Accepts: false } verdict ? $"{version}{FailedTrial}{verdict.Why ?? "the monitor's log has the reason"}"
        : Fault() is { } why && why.Contains(version, StringComparison.Ordinal) ? why
        : null;

    private ModelNoteVerdict? VerdictOn(string version) => Verdicts?.FirstOrDefault(verdict => verdict?.Model == version);
}

/// <summary>A model on trial.</summary>
/// <param name="Model">Its name.</param>
/// <param name="Until">When the agent decides.</param>
/// <param name="Waiting">Why the agent cannot decide.</param>
internal sealed record ModelNoteTrial(string? Model, DateTimeOffset? Until, string? Waiting);

/// <summary>A monitor's vote.</summary>
internal sealed record ModelNoteVerdict(string? Model, bool Accepts, string? Why);
