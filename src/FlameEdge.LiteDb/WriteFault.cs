namespace FlameEdge.LiteDb;

/// <summary>Records the first failed write to a database's files. After that, neither file is changed.</summary>
internal sealed class WriteFault
{
    /// <summary>The file and the cause of the failure; null if no write has failed.</summary>
    public (DatabaseStream File, Exception Cause)? First { get; set; }

    /// <summary>True if the files must stay as they are, although no write has failed.</summary>
    public bool IsFrozen { get; set; }
}
