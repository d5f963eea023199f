using FlameEdge.Federated;
using FlameEdge.Models.Declared;
using FlameEdge.Models.Description;
using FlameEdge.Models.Loops;
using FlameEdge.Models.Modules;
using FlameEdge.Topology;

namespace FlameEdge.Control.Jobs.Placing;

/// <summary>
/// The requirements of a role's workers for an agent. Finding them reads all of the job's datasets, so it is done once for each role.
/// </summary>
internal sealed class RoleNeeds(JobSpec job, RoleSpec role, ModelFile file = default)
{
    public RoleSpec Role { get; } = role;

    public TrainingSpec Training { get; } = job.TrainingOf(role.Name);

    /// <summary>True if the workers open a module of TorchSharp, and the job names no engine for it.</summary>
    public bool OpensModule =>
        job.Model is { NeedsModule: true } && Training.Runtime is null && (Role.IsDataConsumer || Placement.IsTop(job, Role.Name));

    /// <summary>The memory that the model takes at least, in bytes.</summary>
    public long LeastMemory { get; } = WorkerMemory.LeastOf(job, role, file.Bytes);

    /// <summary>True if a dataset of the job is the telemetry of cameras. Only the agents' births show that.</summary>
    public bool HasCameras { get; init; }

    /// <summary>The custom kinds that the agent's program must provide.</summary>
    public IReadOnlyList<OwnKind> Kinds => field ??= [.. job.OwnKindsOf(Role)];

    /// <summary>What the agent must list under <c>supports</c>.</summary>
    public IReadOnlyList<string> Supports => field ??= [.. FindSupports()];

    private IEnumerable<string> FindSupports()
    {
        // The top aggregator carries the model from run to run.
        if (job.Fleet.Repeat is not null && Placement.IsTop(job, Role.Name))
        {
            yield return StartModel.Support;
        }

        // An agent without this support could not read the job.
        if (job.Graph.Roles.Any(each => job.OwnKindsOf(each).Any()))
        {
            yield return KindCatalog.Support;
        }

        if (file.IsLearnedWhole || WholeFiles.HasNewerKeys(job))
        {
            yield return WholeFiles.Support;
        }

        if (ModelFileJobs.Require(job))
        {
            yield return DescribedFile.Support;
        }

        if (job.Model is { HasOwnLoop: true })
        {
            yield return OwnModel.Support;
        }

        if (job.Model is { NeedsModule: true, Path: not null })
        {
            yield return ModuleFile.Support;
        }

        if (job.Model?.LastLayer is not null)
        {
            yield return LastLayers.Support;
        }

        if (OwnLosses.Has(job))
        {
            yield return OwnLosses.Support;
        }

        if (SampleJobs.Has(job))
        {
            yield return SampleJobs.Support;
        }

        if (HasCameras || PictureJobs.Has(job))
        {
            yield return PictureJobs.Support;
        }

        if (PictureJobs.HasAutoencoder(job))
        {
            yield return PictureJobs.AutoencoderSupport;
        }

        if (job.Datasets.Values.Any(static dataset => dataset.Source is { NamesCalendar: true }))
        {
            yield return CalendarFeatures.Support;
        }

        if (job.Datasets.Values.Any(static dataset => dataset.Source is { NamesChange: true }))
        {
            yield return ChangeFeatures.Support;
        }

        if (PatchJobs.Has(job, Role))
        {
            yield return PatchJobs.Support;
        }
    }
}
