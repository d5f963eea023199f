namespace FlameEdge.Live.Playing.Reading.Exports;

/// <summary>What the table of a long export is made for.</summary>
internal enum ExportUse
{
    /// <summary>A replay. It gets measurements and states, and each entity is a device.</summary>
    Watching,

    /// <summary>A job or its model. It also gets settings and switches, which often explain the label.</summary>
    Learning,

    /// <summary>A list of columns. It gets every tag.</summary>
    Showing,
}
