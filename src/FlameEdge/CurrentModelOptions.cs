namespace FlameEdge;

/// <summary>Settings of a model that follows its job. The section <c>FlameEdge:Models</c> sets them for all models of a host.</summary>
public sealed class CurrentModelOptions
{
    /// <summary>
    /// The folder for the stored copy, which serves after a start without the broker. The default is <c>$STATE_DIRECTORY</c> or else the
    /// user's application data, with the subfolder <c>models</c> and one for the program.
    /// </summary>
    public string? State { get; set; }

    /// <summary>The group whose model is used, for a job whose groups each learn their own; null for a job with one model.</summary>
    public string? Group { get; set; }
}
