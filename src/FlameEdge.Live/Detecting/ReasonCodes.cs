namespace FlameEdge.Live.Detecting;

/// <summary>What the detectors have found. The lowest bits are those of a <see cref="CheckSet"/>: the checks that are on.</summary>
[Flags]
internal enum ReasonCodes
{
    None = 0,
    Stuck = 1 << (int)Check.Stuck,
    Relation = 1 << (int)Check.Relation,
    Record = 1 << (int)Check.Record,
    Jump = 1 << (int)Check.Jump,
    Clock = 1 << (int)Check.Clock,
    Week = 1 << (int)Check.Week,
    Drift = 1 << (int)Check.Drift,
    Far = 1 << (int)Check.Far,
    Range = 1 << (int)Check.Range,

    /// <summary>A value of the present window is gross.</summary>
    Gross = Range << 1,

    /// <summary>A value was gross within the last hour.</summary>
    RecentlyGross = Gross << 1,

    /// <summary>A value has been gross for hours within the last week. It need not be gross now.</summary>
    OftenGross = RecentlyGross << 1,

    /// <summary>A gross change keeps the alarm on, and the checks do not see its value.</summary>
    HeldLevel = OftenGross << 1,

    /// <summary>An amplitude has risen for long enough, and also in the last window that could be judged.</summary>
    Rise = HeldLevel << 1,

    /// <summary>The machine stands still, so a rise cannot be checked.</summary>
    Standstill = Rise << 1,
}
