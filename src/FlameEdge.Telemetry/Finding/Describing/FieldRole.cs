namespace FlameEdge.Telemetry.Finding.Describing;

/// <summary>What a sender declares a field to be. Of two descriptions of one field, the later role counts.</summary>
internal enum FieldRole
{
    /// <summary>The sender does not say; the search guesses.</summary>
    Unknown,

    /// <summary>A value that people choose.</summary>
    Setting,

    /// <summary>A value about the sender itself, such as its radio signal.</summary>
    Diagnostic,

    /// <summary>A total that only rises.</summary>
    Counter,

    /// <summary>A measurement.</summary>
    Measurement,

    /// <summary>Yes and no, or a few texts.</summary>
    State,
}
