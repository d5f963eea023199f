using FlameEdge.Models.Description;
using FlameEdge.Rounds;
using FlameEdge.Topology;

namespace FlameEdge.Agent.Running;

/// <summary>A job that was made from a command line, and has no file yet.</summary>
internal interface IMadeJob
{
    /// <summary>The folder of the results.</summary>
    string Folder { get; }

    /// <summary>The job with which the run in <see cref="Folder"/> continues. An earlier release may have begun that run.</summary>
    IMadeJob ForResume();

    /// <summary>The doubts that the files raise about a model with these features.</summary>
    IEnumerable<string> DoubtsAbout(DataDescription? description);

    /// <summary>Checks the job, once, and reports to <paramref name="error"/>. Returns null if the job is refused.</summary>
    JobPlan? Read(IReadOnlySet<string> programs, IReadOnlySet<RoleName>? rolesHere, TextWriter error);

    /// <summary>Writes the job into the results folder, and shows it. Call this only after the run has claimed that folder.</summary>
    void Save(TextWriter output);

    /// <summary>Shows how good the model is. The advice names options of the command line, not keys of the job.</summary>
    void ShowWorth(TextWriter output, JobSpec job, JobResult result);

    /// <summary>Shows what to do after the run.</summary>
    /// <param name="output">The writer that showed the results.</param>
    /// <param name="files">Names of the files that the run wrote.</param>
    void ShowNextSteps(TextWriter output, IReadOnlyList<string> files);
}
