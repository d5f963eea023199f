using FlameEdge.State;
using FlameEdge.Topology;

namespace FlameEdge.Agent;

/// <summary>The folders of an agent's jobs. Each submission of a job has one, with its own state store.</summary>
internal interface IJobFolders
{
    /// <summary>The submissions that have a folder.</summary>
    IReadOnlyList<JobKey> List();

    /// <summary>Opens or creates the state of a submission.</summary>
    /// <exception cref="Diagnostics.StateException">The folder cannot be used.</exception>
    IStateStore Open(JobKey job);

    /// <summary>Returns a path in the submission's folder for a file that the job brings. The folder exists afterwards.</summary>
    string FileOf(JobKey job, string name);

    /// <summary>Deletes a submission's folder and its content. Its state must be closed. A missing folder is not an error.</summary>
    void Delete(JobKey job);
}

/// <summary>A submission of a job.</summary>
/// <param name="Job">The job.</param>
/// <param name="Generation">The identifier of the submission: 12 hex digits.</param>
internal readonly record struct JobKey(JobId Job, string Generation)
{
    public override string ToString() => $"{Job}.{Generation}";
}
