namespace FlameEdge.Live.Notifying;

/// <summary>How loud a phone should be. Summaries store the number.</summary>
internal enum Urgency
{
    Low = 0,
    Usual = 1,
    High = 2,
}
