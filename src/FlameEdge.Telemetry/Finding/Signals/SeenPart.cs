using FlameEdge.Telemetry.Payloads;

namespace FlameEdge.Telemetry.Finding.Signals;

/// <summary>A surveyed message with one reading, which may be a part of a burst.</summary>
/// <param name="Message">The message.</param>
/// <param name="Values">The values of its reading.</param>
internal sealed record SeenPart(SurveyedMessage Message, List<SeenValue> Values)
{
    /// <summary>The values that hold samples.</summary>
    public IEnumerable<SeenValue> Carriers => Values.Where(IsCarrier);

    /// <summary>The text of a field; empty if the message lacks it.</summary>
    public string TextIn(string name) => DeviceKeys.TextIn(Values, name);

    /// <summary>A level of its topic; empty if no level was replaced in the topic's name.</summary>
    public string TextAt(int level) => Message.Topic?.Split('/')[level] ?? string.Empty;

    /// <summary>The number or the count in a field; null if it holds none.</summary>
    public int? NumberIn(string name) => PartPlace.NumberOf(TextIn(name));

    /// <summary>True for a long list of numbers, and for bytes.</summary>
    public static bool IsCarrier(SeenValue value) =>
        value.Bytes > 0
        || (value.Samples > JsonValues.MaxPlaces && (!SignalNames.IsTable(value.Name) || SignalNames.MayBeSpectrum(value.Name)));
}
