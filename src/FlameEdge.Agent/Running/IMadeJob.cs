using FlameEdge.Agent.Reading;
using FlameEdge.Models.Loading;
using FlameEdge.Rounds;
using FlameEdge.Running;
using FlameEdge.Topology;

namespace FlameEdge.Agent.Running;

/// <summary>A job that was made from a command line, and has no file yet.</summary>
internal interface IMadeJob
{
    /// <summary>The folder of the results.</summary>
    string Folder { get; }

    /// <summary>What the run stores of the job.</summary>
    StoredJob Stored { get; }

    /// <summary>The loader that has read the files.</summary>
    DatasetLoader Loader { get; }

    /// <summary>Checks the job, and reports to <paramref name="error"/>. The reading has no plan if the job is refused.</summary>
    JobReading Read(IReadOnlySet<string> programs, IReadOnlySet<RoleName>? rolesHere, TextWriter error);

    /// <summary>Adds the files that the job needs beside it, and shows it. Call this only after the run has claimed its folder.</summary>
    /// <param name="file">The path under which the job is saved; null if it is not.</param>
    void Show(TextWriter output, string? file);

    /// <summary>Shows how good the model is. The advice names options of the command line, not keys of the job.</summary>
    void ShowWorth(TextWriter output, JobSpec job, JobResult result);

    /// <summary>Shows what to do after the run.</summary>
    /// <param name="output">The writer that showed the results.</param>
    /// <param name="files">Names of the files that the run wrote.</param>
    void ShowNextSteps(TextWriter output, IReadOnlyList<string> files);
}
