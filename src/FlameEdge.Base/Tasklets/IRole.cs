namespace FlameEdge.Tasklets;

/// <summary>The program of a role: the steps that its workers run.</summary>
public interface IRole : IAsyncDisposable
{
    /// <summary>All steps, from the start to the end of the job.</summary>
    Step Compose();
}
