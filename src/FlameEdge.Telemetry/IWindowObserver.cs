using FlameEdge.Channels;
using FlameEdge.Telemetry.Media;

namespace FlameEdge.Telemetry;

/// <summary>
/// Observes the messages and windows of a telemetry dataset, labelled or not. The collecting loop calls it, so methods must be quick and
/// must not throw.
/// </summary>
internal interface IWindowObserver
{
    /// <summary>A number that changes with each stored answer.</summary>
    long AnsweredAt => 0;

    /// <summary>True if the observer watches any device, including one from before a restart that has not sent yet.</summary>
    bool KnowsAny => false;

    /// <summary>Precedes a message with a receipt, or of a backlog. Returns false if an earlier run has stored its effect.</summary>
    bool TryBegin(TopicMessage message) => true;

    /// <summary>Follows each <see cref="TryBegin"/>. The observer may hold the receipt until the message's alarm is stored.</summary>
    void End(TopicMessage message) { }

    /// <summary>Receives a window of a backlog, or one that is older than others of its device.</summary>
    void TakeEarlier(string device, float[] features, double[] values, WindowOrigin origin) { }

    /// <summary>Receives readings that may never be part of a window.</summary>
    void TakeUnfinished(string device, UnfinishedWindow window) { }

    /// <summary>A device has sent a message, with values or without.</summary>
    void NoteMessage(string device, FieldSigns fields);

    /// <summary>
    /// Receives the newest reading of a field of a known device. Returns false once no more readings of this device are needed.
    /// </summary>
    bool Preview(string device, int field, double value) => false;

    /// <summary>A device, or the broker for it, reports whether it is connected.</summary>
    void NoteAvailability(string device, Availability state) { }

    /// <summary>Receives the value of a state.</summary>
    /// <param name="state">The place in the dataset's <c>states</c>.</param>
    /// <param name="isNews">False for a repetition, which is no sign of life.</param>
    void NoteState(string device, int state, string text, bool isNews) { }

    /// <summary>Receives the newest samples of a field, for fixed limits. Those of a counter are its increase per hour.</summary>
    void NoteSamples(string device, int field, ReadOnlySpan<double> samples) { }

    /// <summary>True if a reading lies beyond a fixed limit of this device.</summary>
    bool BreaksLimit(string device, int field, double value) => false;

    /// <summary>
    /// Reports why the whole dataset cannot be watched, such as "200 of 210 messages are dropped"; null when it works again.
    /// </summary>
    void Impair(string? why) { }

    /// <summary>False for a forgotten or unknown device, whose place can go to another device.</summary>
    bool Knows(string device) => true;

    /// <summary>The topic level of a known device. No two devices have the same level.</summary>
    string LevelOf(string device) => DeviceName.LevelOf(device);

    /// <summary>Receives the samples of a window just before its features. The observer must not keep the arrays.</summary>
    /// <param name="window">[fields][samples], in the order of the dataset's number fields.</param>
    void NoteBurst(string device, double[][] window) { }

    /// <summary>A window is complete.</summary>
    /// <param name="device">The device's name from the topic; empty if all messages are of one device.</param>
    /// <param name="features">The window's features. The observer may keep the array.</param>
    void Take(string device, float[] features);

    /// <summary>Receives a complete window of a dataset that has measured labels or an operating point.</summary>
    /// <param name="values">The means of the labels, and then of the operating point; NaN if a value is missing.</param>
    void Take(string device, float[] features, double[] values) => Take(device, features);

    /// <summary>Receives a complete window with its raw samples.</summary>
    /// <param name="features">The window's watched features.</param>
    /// <param name="samples">[fields, samples]; empty without <c>features: samples</c>. The observer may keep the array.</param>
    void Take(string device, float[] features, double[] values, float[] samples) => Take(device, features, values);

    /// <summary>Receives a complete window with the time and the ends of its readings.</summary>
    void Take(string device, float[] features, double[] values, float[] samples, WindowOrigin origin) =>
        Take(device, features, values, samples);

    /// <summary>Receives a picture or a clip, and may take a model's time. The observer may keep only the rows.</summary>
    void Take(string device, MediaMessage media) => Take(device, media.Summary);
}
