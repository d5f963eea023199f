namespace FlameEdge.Collaborative.Snapshots;

/// <summary>A part of a site that is saved in a snapshot and restored from it.</summary>
internal interface IRemembered
{
    /// <summary>Writes all that a restart must not lose.</summary>
    void Write(SnapshotWriter writer);

    /// <summary>Replaces the current state with the saved one.</summary>
    void Read(SnapshotReader reader);
}
