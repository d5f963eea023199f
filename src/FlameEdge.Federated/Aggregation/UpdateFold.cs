namespace FlameEdge.Federated.Aggregation;

/// <summary>The result of adding an asynchronous update to the buffer.</summary>
internal enum UpdateFold
{
    /// <summary>The update is buffered, and the buffer has room for more.</summary>
    Buffered,

    /// <summary>The update has filled the buffer, so the model can take its step.</summary>
    Full,

    /// <summary>The update was rejected, because it was computed from too old a model.</summary>
    TooStale,
}
