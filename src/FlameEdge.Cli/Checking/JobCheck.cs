using FlameEdge.Agent;
using FlameEdge.Agent.Reading;
using FlameEdge.Cli.Output;
using FlameEdge.Diagnostics;
using FlameEdge.Models;
using FlameEdge.Models.Description;
using FlameEdge.Models.Loading;
using FlameEdge.Tasklets;
using FlameEdge.Topology;

namespace FlameEdge.Cli.Checking;

/// <summary>Finds what a run of a job would end with before round 1, and where the job file causes it.</summary>
/// <param name="reading">The result of reading the job file, which was accepted.</param>
/// <param name="path">The job's path, for faults without a position.</param>
/// <param name="engines">The available engines, the preferred one first.</param>
internal sealed class JobCheck(JobReading reading, string path, IReadOnlyList<IEngine> engines)
{
    private readonly FaultPlaces _places = new(reading.Text, path);

    /// <summary>Every fault with its position in the job, and notes on what was not checked or takes no part.</summary>
    public SpecProblems Found { get; } = new();

    /// <summary>The program's roles, so that those which the user has replaced are not opened; null for the standard ones.</summary>
    public RoleCatalog? Roles { get; init; }

    /// <summary>The loader with which the caller has examined the data; null if it has not.</summary>
    public DatasetLoader? Loader { get; init; }

    /// <inheritdoc cref="Hosting.JobSetup.NeedsTwoClasses"/>
    public bool NeedsTwoClasses { get; init; }

    /// <summary>The description of the data after <see cref="Run"/>; null if none can be read here.</summary>
    public DataDescription? Description { get; private set; }

    /// <summary>Runs all checks, and returns the exit code that a run would end with.</summary>
    public int Run(JobPlan plan, WorkProgress progress, CancellationToken cancellationToken)
    {
        var remote = new RemoteData(plan);
        var run = new DryRun(plan, remote, engines, Loader ?? new(fetched: null), NeedsTwoClasses, share =>
            progress.Report("checking", share)
        );
        run.Run(program => Roles?.IsOwn(program) == true, cancellationToken);
        Description = run.Description;
        NoteUnchecked(plan.Job, remote);
        foreach (var (worker, fault) in run.Absences)
        {
            Found.Note(PlainText.Of($"warning: {_places.Of(fault)}: {worker} does not take part: {fault.Error.Message}", ' '));
        }

        var faults = run.Faults.Select(fault => (Place: _places.Of(fault), fault.Error.Message));
        foreach (var (place, message) in faults.OrderBy(fault => fault.Place.Line).ThenBy(fault => fault.Place.Column))
        {
            Found.Add(place, message);
        }

        return run.Faults is [var first, ..] ? ExitCodes.Of(first.Error) : ExitCode.Ok;
    }

    private void NoteUnchecked(JobSpec job, RemoteData remote)
    {
        if (remote.Names is [_, ..] names)
        {
            Found.Note($"not checked: {ShortList.Of(names, most: 1)}; the file must be on the gateways that learn from it");
        }

        if (job.Model is not { Method.RunsUserCode: true } own)
        {
            return;
        }

        Found.Note($"not checked: the trainer '{own.Trainer}', and whether its tensors fit; a run checks both at its start");
        if (own.Path is null)
        {
            Found.Note("model: without a path, the job runs only with all workers in one process");
        }
    }
}
