namespace FlameEdge;

/// <summary>What a controller can do with a job.</summary>
public enum JobCommand
{
    /// <summary>Stops the job's workers temporarily. They keep their state.</summary>
    Pause,

    /// <summary>Continues a paused job.</summary>
    Resume,

    /// <summary>Stops the job permanently and keeps its last checkpoint.</summary>
    Stop,

    /// <summary>Stops the job and deletes it with its checkpoint.</summary>
    Delete,

    /// <summary>
    /// Returns to the job's previous model on all agents that use the model on live data. After an unfinished run, it takes back only
    /// that run.
    /// </summary>
    PreviousModel,
}
