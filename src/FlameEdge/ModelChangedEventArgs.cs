namespace FlameEdge;

/// <summary>A change of the version that a <see cref="CurrentModel"/> uses.</summary>
/// <param name="version">The version in use; null for none.</param>
/// <param name="formerVersion">The version before it; null for none.</param>
public sealed class ModelChangedEventArgs(string? version, string? formerVersion) : EventArgs
{
    /// <summary>The name of the version in use; null if the job has withdrawn the former one and has no other.</summary>
    public string? Version { get; } = version;

    /// <summary>The name of the version before it; null if there was none.</summary>
    public string? FormerVersion { get; } = formerVersion;
}
