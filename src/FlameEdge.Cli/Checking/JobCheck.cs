using FlameEdge.Agent;
using FlameEdge.Agent.Reading;
using FlameEdge.Diagnostics;
using FlameEdge.Models;
using FlameEdge.Topology;
using FlameEdge.Topology.Reading;

namespace FlameEdge.Cli.Checking;

/// <summary>Looks at what a job's text cannot show: its data, its model's file, and whether they fit each other.</summary>
/// <param name="reading">The job; its text was accepted.</param>
/// <param name="path">Where it came from, for faults without a place.</param>
/// <param name="engines">What is on board, the preferred one first.</param>
internal sealed class JobCheck(JobReading reading, string path, IReadOnlyList<IEngine> engines)
{
    private readonly DatasetPlaces _places = new(reading.Text, path);

    /// <summary>Every fault, with its place in the job, and a note where files were not looked for.</summary>
    public SpecProblems Found { get; } = new();

    /// <summary>Checks all; the exit code that a run would end with.</summary>
    public int Run(JobPlan plan, CancellationToken cancellationToken)
    {
        var data = DataCheck.Of(plan, cancellationToken);
        var faults = data.Faults.Select(fault => (Place: _places.Of(fault.Dataset, fault.Message), fault.Message));
        foreach (var (place, message) in faults.OrderBy(fault => fault.Place.Line).ThenBy(fault => fault.Place.Column))
        {
            Found.Add(place, message);
        }

        if (data.Elsewhere is [var first, ..] elsewhere)
        {
            Found.Note(
                $"not checked: {first}{(elsewhere.Count > 1 ? $" and {elsewhere.Count - 1} more" : string.Empty)}; the devices that learn from it need it"
            );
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
            if (data is { SampleShape: { } shape, ClassCount: { } classes })
            {
                ModelFit.Require(job, engines, shape, classes);
                return null;
            }

            // Without data the model's input is unknown, but its file travels with the job.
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
}
