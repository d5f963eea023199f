namespace FlameEdge.Telemetry;

/// <summary>Sees what comes of a telemetry dataset's devices, labelled or not. Called from the collecting loop: quick, and never throws.</summary>
internal interface IWindowObserver
{
    /// <summary>Another number after each answer of people that is kept.</summary>
    long AnsweredAt => 0;

    /// <summary>True if it watches any device, also one from before a restart that has not sent yet.</summary>
    bool KnowsAny => false;

    /// <summary>A device has sent a message, with values or without.</summary>
    void Hear(string device, FieldSigns fields);

    /// <summary>The newest reading of a field of a device that it has heard. Returns false once it needs no more of this device.</summary>
    bool Preview(string device, int field, double value) => false;

    /// <summary>A device, or the broker for it, reports that it is offline.</summary>
    void HearOffline(string device) { }

    /// <summary>Why the dataset as a whole is not seen, such as "200 of 210 messages are dropped"; null when it is seen again.</summary>
    void Impair(string? why) { }

    /// <summary>False for a device that was forgotten or never heard: its place may go to another.</summary>
    bool Knows(string device) => true;

    /// <summary>The topic level of a device that it has heard. Two devices never have the same.</summary>
    string LevelOf(string device) => DeviceName.LevelOf(device);

    /// <summary>A window is complete.</summary>
    /// <param name="device">The topic's level that names it; empty where all messages are of one device.</param>
    /// <param name="features">Its features, for the observer to keep.</param>
    void Take(string device, float[] features);

    /// <summary>The same for a dataset whose labels are measured values.</summary>
    /// <param name="device">The device.</param>
    /// <param name="features">The window's features.</param>
    /// <param name="values">What was measured in it: [labels], NaN where a value is missing.</param>
    void Take(string device, float[] features, double[] values) => Take(device, features);
}
