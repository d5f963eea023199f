using FlameEdge.Topology;

namespace FlameEdge.Federated.Selection;

/// <summary>Oort's constants. The defaults come from the paper and its authors.</summary>
internal sealed record OortSettings
{
    /// <summary>K, clients per round; at least 1.</summary>
    public required int Count { get; init; }

    /// <summary>ε of the first round: the share of the choice that explores, in [0, 1].</summary>
    public double Exploration { get; init; } = 0.9;

    /// <summary>The factor by which ε is multiplied after each round, in (0, 1].</summary>
    public double ExplorationDecay { get; init; } = 0.98;

    /// <summary>The lower limit of ε.</summary>
    public double LeastExploration { get; init; } = 0.2;

    /// <summary>c, in (0, 1]: a client can be drawn if its utility reaches this share of the cut-off utility.</summary>
    public double CutOff { get; init; } = 0.95;

    /// <summary>α, at least 0: the strength of the penalty for a client that is slower than the preferred duration.</summary>
    public double StragglerPenalty { get; init; } = 2;

    /// <summary>The quantile at which utilities are clipped, in (0, 1]; null for no clipping.</summary>
    public double? ClipQuantile { get; init; } = 0.95;

    /// <summary>Clients chosen more often than this are no longer exploited; null for no limit.</summary>
    public int? ExploitLimit { get; init; }

    /// <summary>The initial preferred duration T. A client whose round takes longer gets a penalty.</summary>
    public TimeSpan PreferredDuration { get; init; } = TimeSpan.FromSeconds(60);

    /// <summary>The time that the pacer adds to T when utility falls.</summary>
    public TimeSpan PacerStep { get; init; } = TimeSpan.FromSeconds(10);

    /// <summary>W: the pacer compares the last W rounds with the W before them; at least 1.</summary>
    public int PacerWindow { get; init; } = 20;

    /// <summary>
    /// True to select K clients whenever that many are online: exploited and unexplored clients fill each other's free places. False to
    /// follow the paper's listing, which then selects fewer.
    /// </summary>
    public bool FillsUp { get; init; } = true;

    /// <summary>Reads the settings of a channel's selector.</summary>
    internal static OortSettings Of(SelectorSpec spec) =>
        new()
        {
            Count = spec.Drawn,
            Exploration = spec.Exploration,
            ExplorationDecay = spec.ExplorationDecay,
            LeastExploration = spec.LeastExploration,
            CutOff = spec.CutOff,
            StragglerPenalty = spec.StragglerPenalty,
            PreferredDuration = spec.PreferredDuration,
            PacerStep = spec.PacerStep,
            PacerWindow = spec.PacerWindow,
        };

    /// <exception cref="ArgumentException">A setting is out of its range.</exception>
    internal static void Require(OortSettings settings)
    {
        if (
            settings.Count < 1
            || settings.Exploration is not (>= 0 and <= 1)
            || settings.ExplorationDecay is not (> 0 and <= 1)
            || settings.LeastExploration is not (>= 0 and <= 1)
            || settings.CutOff is not (> 0 and <= 1)
            || !(settings.StragglerPenalty >= 0)
            || settings.ClipQuantile is <= 0 or > 1 or double.NaN
            || settings.PacerWindow < 1
            || settings.PreferredDuration <= TimeSpan.Zero
            || settings.PacerStep < TimeSpan.Zero
        )
        {
            throw new ArgumentException($"a setting of Oort is out of its range: {settings}", nameof(settings));
        }
    }
}
