namespace FlameEdge.JobFile.Checks;

/// <summary>
/// Properties that a job has unless a feature breaks them. Each feature declares the traits that it needs and breaks, and names no other
/// feature.
/// </summary>
[Flags]
internal enum Traits
{
    None = 0,

    /// <summary>Every trainer sends an update of its own.</summary>
    OwnUpdates = 1 << 0,

    /// <summary>The aggregator can read single updates.</summary>
    ReadableUpdates = 1 << 1,

    /// <summary>Rounds begin and end together.</summary>
    CommonRounds = 1 << 2,

    /// <summary>Workers hold the model of the previous round.</summary>
    LastModel = 1 << 3,

    /// <summary>Members of a round stay the same.</summary>
    SameMembers = 1 << 4,

    /// <summary>An update is a change of the model and nothing else.</summary>
    PlainUpdates = 1 << 5,

    /// <summary>A client sends only its weighted change.</summary>
    SilentClients = 1 << 6,

    /// <summary>The next model is computed from the plain mean of the updates.</summary>
    PlainMean = 1 << 7,

    /// <summary>All tensors are shared.</summary>
    SharedTensors = 1 << 8,

    /// <summary>Clients report their losses.</summary>
    KnownLosses = 1 << 9,

    /// <summary>A client trains on the same rows in each round.</summary>
    SameRows = 1 << 10,

    /// <summary>No other feature chooses the workers of a round.</summary>
    OneChooser = 1 << 11,

    /// <summary>All values of an update are sent.</summary>
    AllValues = 1 << 12,

    /// <summary>Updates are sent without a codec.</summary>
    UncodedUpdates = 1 << 13,

    /// <summary>Every client that was drawn is counted.</summary>
    AllDrawn = 1 << 14,

    /// <summary>Labels are classes.</summary>
    Classes = 1 << 15,
}
