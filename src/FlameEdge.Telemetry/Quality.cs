namespace FlameEdge.Telemetry;

/// <summary>What a sender's mark of quality says about a value.</summary>
internal enum Quality
{
    /// <summary>There is no mark, or it is good.</summary>
    Good,

    /// <summary>The mark is 192, which shows that the sender uses the codes of OPC.</summary>
    GoodCode,

    /// <summary>The mark is a number that is bad if the sender uses the codes of OPC.</summary>
    OtherCode,

    /// <summary>The value is bad.</summary>
    Bad,
}
