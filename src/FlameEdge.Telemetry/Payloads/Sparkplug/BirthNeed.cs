namespace FlameEdge.Telemetry.Payloads.Sparkplug;

/// <summary>Why a sender's data needs a new birth, from the least to the most serious reason.</summary>
internal enum BirthNeed
{
    /// <summary>Its birth is known, and no message since is missing.</summary>
    None,

    /// <summary>Its data can be read, but the agent may lack metrics that have not changed lately.</summary>
    Incomplete,

    /// <summary>Its data is read with aliases that a missed birth may have changed.</summary>
    InDoubt,

    /// <summary>Its data has aliases without a known name.</summary>
    Unread,
}
