using System.CommandLine;
using FlameEdge.Agent.Verbs;

namespace FlameEdge.Agent.Running;

/// <summary>Lets <c>run</c> take data files instead of a job. Only the <c>flame-edge</c> tool implements it.</summary>
internal interface IJobMaker
{
    /// <summary>Adds the arguments and options for data files to the verb, after those of <paramref name="job"/>.</summary>
    void AddTo(Command verb, JobArguments job);

    /// <summary>The job for the files of the command line; null if it names a job.</summary>
    /// <param name="job">The arguments with the path and the overrides.</param>
    /// <param name="folder">The folder for the results; null for the default.</param>
    /// <param name="isResume">True to take the job of the run in that folder, if it has one.</param>
    /// <param name="cancellationToken">Stops the reading of the files.</param>
    /// <exception cref="Diagnostics.FlameEdgeException">No job can be made from the command line or its files.</exception>
    Task<IMadeJob?> MakeAsync(ParseResult parsed, JobArguments job, string? folder, bool isResume, CancellationToken cancellationToken);
}
