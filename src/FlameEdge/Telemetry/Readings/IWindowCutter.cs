namespace FlameEdge.Telemetry.Readings;

/// <summary>Keeps one device's readings until they make windows.</summary>
internal interface IWindowCutter
{
    /// <summary>How full the open window is, from 0 to 1.</summary>
    double Filled { get; }

    /// <summary>Readings that are in no window yet.</summary>
    int Unused { get; }

    /// <summary>About how much <see cref="Write"/> writes.</summary>
    long Bytes { get; }

    /// <summary>Adds the newest reading.</summary>
    /// <param name="reading">The reading.</param>
    /// <param name="complete">Receives the windows that it completes.</param>
    /// <returns>If a gap before it has ended the open window, the readings that are in no window for that reason; else null.</returns>
    int? Add(TimedReading reading, List<SampleWindow> complete);

    /// <summary>Puts a late reading into the open window. False if it has no place there.</summary>
    bool TryInsert(TimedReading reading, List<SampleWindow> complete);

    /// <summary>Gives the open window up, and returns how many readings are in no window for that reason.</summary>
    int Clear();

    /// <summary>Writes the open window.</summary>
    void Write(BinaryWriter writer);

    /// <summary>Continues the window that was written with the same settings.</summary>
    void Restore(BinaryReader reader);
}
