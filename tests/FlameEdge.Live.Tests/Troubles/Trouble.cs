namespace FlameEdge.Tests.Live.Troubles;

/// <summary>What a machine can suffer before a fault.</summary>
public enum Trouble
{
    /// <summary>Single rows hold a full-scale number, from the first day on.</summary>
    FailedReads,

    /// <summary>Single rows hold another gross number, from the first day on.</summary>
    Spikes,

    /// <summary>The same fault comes three to eight times.</summary>
    SameFaults,

    /// <summary>The fault lasts for days, is accepted, and is repaired.</summary>
    AcceptedLevel,

    /// <summary>The value changes its unit. That is gross, so people answer it after a day.</summary>
    OtherUnit,

    /// <summary>The probe is cut for some days.</summary>
    CutProbe,
}
