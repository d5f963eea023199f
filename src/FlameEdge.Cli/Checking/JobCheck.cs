using FlameEdge.Agent;
using FlameEdge.Agent.Reading;
using FlameEdge.Cli.Output;
using FlameEdge.Diagnostics;
using FlameEdge.Models;
using FlameEdge.Models.Loops;
using FlameEdge.Topology;
using FlameEdge.Topology.Reading;

namespace FlameEdge.Cli.Checking;

/// <summary>Checks a job's data and model file, and whether they fit each other.</summary>
/// <param name="reading">The result of reading the job file, which was accepted.</param>
/// <param name="path">The job's path, for faults without a position.</param>
/// <param name="engines">The available engines, the preferred one first.</param>
internal sealed class JobCheck(JobReading reading, string path, IReadOnlyList<IEngine> engines)
{
    private readonly DatasetPlaces _places = new(reading.Text, path);

    /// <summary>Every fault with its position in the job, and a note if some files were not checked.</summary>
    public SpecProblems Found { get; } = new();

    /// <summary>Runs all checks, and returns the exit code that a run would end with.</summary>
    public int Run(JobPlan plan, WorkProgress progress, CancellationToken cancellationToken)
    {
        var data = DataCheck.Of(plan, progress, cancellationToken);
        var faults = data.Faults.Select(fault => (Place: _places.Of(fault.Dataset, fault.Message), fault.Message));
        foreach (var (place, message) in faults.OrderBy(fault => fault.Place.Line).ThenBy(fault => fault.Place.Column))
        {
            Found.Add(place, message);
        }

        if (data.Elsewhere is [_, ..] elsewhere)
        {
            Found.Note($"not checked: {ShortList.Of(elsewhere, most: 1)}; the file must be on the gateways that learn from it");
        }

        var fault = ModelFault(plan.Job, data);
        if (fault is not null)
        {
            Found.Add(_places.Model, fault.Message);
        }

        return data.Faults.Count > 0
            ? ExitCode.BadData
            : fault switch
            {
                null => ExitCode.Ok,
                TopologyException => ExitCode.BadJob,
                _ => ExitCode.BadData,
            };
    }

    private FlameEdgeException? ModelFault(JobSpec job, DataCheck data)
    {
        try
        {
            if (job.Model is { IsOnlyWeights: true } own)
            {
                CheckOwn(own);
                return null;
            }

            if (data is { SampleShape: { } shape, ClassCount: { } classes })
            {
                ModelFit.Require(job, engines, shape, classes, data.Classes);
                return null;
            }

            // Without data the model's input is unknown. The model file must still exist, because it is sent with the job.
            ModelFit.RequirePossible(job);
            return job.Model?.Path is { } file && !File.Exists(file)
                ? new ModelMismatchException($"the model file '{file}' does not exist; correct 'path'")
                : null;
        }
        catch (FlameEdgeException fault)
        {
            return fault;
        }
    }

    // Validation starts no program of the user.
    private void CheckOwn(ModelSpec own)
    {
        Found.Note($"not checked: the trainer '{own.Trainer}', and whether its tensors fit; a run checks both at its start");
        if (own.Path is null)
        {
            Found.Note("model: without a path, the job runs only with all workers in one process");
            return;
        }

        OwnModel.Check(own);
    }
}
