namespace FlameEdge.Telemetry.Readings;

/// <summary>Buffers one device's readings and cuts them into windows.</summary>
internal interface IWindowCutter
{
    /// <summary>How full the open window is, from 0 to 1.</summary>
    double Filled { get; }

    /// <summary>The number of readings that are not in a complete window yet.</summary>
    int Unused { get; }

    /// <summary>The approximate number of bytes that <see cref="Write"/> writes.</summary>
    long Bytes { get; }

    /// <summary>Adds the newest reading.</summary>
    /// <param name="complete">Receives the windows that it completes.</param>
    /// <returns>The number of readings lost if a gap before this reading ended the open window; else null.</returns>
    int? Add(TimedReading reading, List<SampleWindow> complete);

    /// <summary>Inserts a late reading into the open window. Returns false if it does not fit there.</summary>
    bool TryInsert(TimedReading reading, List<SampleWindow> complete);

    /// <summary>Discards the open window and returns the number of readings that are lost.</summary>
    int Clear();

    /// <summary>Writes the open window.</summary>
    void Write(BinaryWriter writer);

    /// <summary>Restores an open window that was written with the same settings.</summary>
    void Restore(BinaryReader reader);
}
