namespace FlameEdge.Telemetry;

/// <summary>The windows that one answer has labelled with a class.</summary>
/// <param name="Device">The device as a topic level.</param>
/// <param name="Class">The class.</param>
/// <param name="Number">The answer's number among those of its class, from 1.</param>
/// <param name="Windows">The windows, in the order in which they came.</param>
internal sealed record AnsweredWindows(string Device, string Class, int Number, IReadOnlyList<float[]> Windows);
