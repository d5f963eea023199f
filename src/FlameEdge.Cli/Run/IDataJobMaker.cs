using FlameEdge.Planning;

namespace FlameEdge.Cli.Run;

/// <summary>The steps from a command line to its job, for one kind of data.</summary>
internal interface IDataJobMaker
{
    /// <summary>The job's title, unless a setting names another.</summary>
    string Title { get; }

    /// <summary>Finds the data that the command line names.</summary>
    /// <param name="folder">The folder of the results.</param>
    /// <exception cref="Diagnostics.FlameEdgeException">It names none, or an option does not apply to them.</exception>
    PlanRequest Find(string folder, CancellationToken cancellationToken);

    /// <summary>Examines the data, and plans a new run.</summary>
    /// <exception cref="Diagnostics.FlameEdgeException">No job can be made from the data or the options.</exception>
    PlannedJob Plan(PlanRequest found, JobSettings given, CancellationToken cancellationToken);

    /// <summary>Adds what the tool shows after the run of a new or a stored job.</summary>
    /// <exception cref="Diagnostics.TopologyException">A stored job contradicts an option.</exception>
    MadeJob Present(PlanRequest found, PlannedJob planned, string folder);
}
