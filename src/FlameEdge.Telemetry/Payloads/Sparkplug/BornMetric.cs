using static FlameEdge.Telemetry.Payloads.Sparkplug.SparkplugMetric;

namespace FlameEdge.Telemetry.Payloads.Sparkplug;

/// <summary>A metric as its birth described it.</summary>
/// <param name="Alias">Its alias; null for none.</param>
/// <param name="Type">Its data type.</param>
/// <param name="Holder">The field of the message that held its value.</param>
internal readonly record struct BornMetric(ulong? Alias, Types Type, Holders Holder)
{
    /// <summary>False if the metric of a data message has a different alias, data type or kind of value.</summary>
    public bool Fits(SparkplugMetric metric) =>
        metric.Alias == Alias
        && (metric.Type == Type || metric.Type == Types.Unknown || Type == Types.Unknown)
        && (KindOf(metric.Holder) == KindOf(Holder) || metric.Holder == Holders.None || Holder == Holders.None);

    // Libraries differ in which of the two fields they use for a whole number.
    private static Holders KindOf(Holders holder) => holder == Holders.Long ? Holders.Int : holder;
}
