using System.CommandLine;
using FlameEdge.Agent.Verbs;

namespace FlameEdge.Agent.Running;

/// <summary>Lets <c>run</c> take data files in place of a job. Only the tool has one.</summary>
internal interface IJobMaker
{
    /// <summary>Adds its arguments and options to the verb, behind those of <paramref name="job"/>.</summary>
    void AddTo(Command verb, JobArguments job);

    /// <summary>The job for the files of the command line; null if the command line names a job.</summary>
    /// <param name="parsed">The command line.</param>
    /// <param name="job">Its path and its overrides.</param>
    /// <param name="folder">The folder for the results; null for the default.</param>
    /// <param name="cancellationToken">Stops the reading of the files.</param>
    /// <exception cref="Diagnostics.FlameEdgeException">The command line or a file allows no job.</exception>
    IMadeJob? Make(ParseResult parsed, JobArguments job, string? folder, CancellationToken cancellationToken);
}
