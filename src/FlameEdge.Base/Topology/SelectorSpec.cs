using System.Globalization;

namespace FlameEdge.Topology;

/// <summary>Settings for choosing the workers of a channel that take part in a round.</summary>
public sealed record SelectorSpec
{
    /// <summary>The names of the built-in selectors.</summary>
    public const string All = "all",
        Random = "random",
        PowerOfChoice = "power-of-choice",
        Oort = "oort",
        Deadline = "deadline",
        Budget = "budget",
        Poisson = "poisson";

    /// <summary>The selector that chooses all workers.</summary>
    public static SelectorSpec Everybody { get; } = new();

    /// <summary><c>all</c>, <c>random</c>, <c>power-of-choice</c>, <c>oort</c>, <c>deadline</c>, <c>budget</c> or <c>poisson</c>.</summary>
    public string Kind { get; init; } = All;

    /// <summary>
    /// The number of updates in a round; at least 1. It applies to every kind except <c>all</c>, <c>budget</c> and <c>poisson</c>.
    /// </summary>
    public int Count { get; init; }

    /// <summary>
    /// The number of chosen workers as a multiple of <c>Count</c>, rounded up; at least 1. The round ends when <c>Count</c> updates have
    /// arrived.
    /// </summary>
    public double OverSelect { get; init; } = 1;

    /// <summary>
    /// d of <c>power-of-choice</c>: the number of candidates that are drawn first. It is at least the number of chosen workers.
    /// </summary>
    public int Of { get; init; }

    /// <summary>For <c>deadline</c>: workers that are expected to take longer are skipped. Null for the round's deadline.</summary>
    public TimeSpan? Within { get; init; }

    /// <summary>For <c>budget</c>: the bytes of parameters that a round may transfer, in both directions together; above 0.</summary>
    public long Bytes { get; init; }

    /// <summary>q of <c>poisson</c>: the probability with which each trainer takes part in a round; above 0, at most 1.</summary>
    public double Rate { get; init; }

    /// <summary>ε of Oort's first round, in [0, 1].</summary>
    public double Exploration { get; init; } = 0.9;

    /// <summary>The factor by which ε is multiplied after each round, in (0, 1].</summary>
    public double ExplorationDecay { get; init; } = 0.98;

    /// <summary>The lower limit of Oort's ε, in [0, 1].</summary>
    public double LeastExploration { get; init; } = 0.2;

    /// <summary>c of Oort, in (0, 1]. Oort draws from the trainers that have at least this share of the cut-off utility.</summary>
    public double CutOff { get; init; } = 0.95;

    /// <summary>α of Oort: the strength of the penalty for a trainer that is slower than preferred; at least 0.</summary>
    public double StragglerPenalty { get; init; } = 2;

    /// <summary>The initial T of Oort. A trainer whose round takes longer is penalized.</summary>
    public TimeSpan PreferredDuration { get; init; } = TimeSpan.FromSeconds(60);

    /// <summary>The time that Oort's pacer adds to T when utility falls.</summary>
    public TimeSpan PacerStep { get; init; } = TimeSpan.FromSeconds(10);

    /// <summary>W of Oort: the pacer compares the last W rounds with the W before them; at least 1.</summary>
    public int PacerWindow { get; init; } = 20;

    /// <summary>The custom selector; null for a built-in one.</summary>
    internal OwnKind? Own { get; init; }

    /// <summary>The number of workers that are chosen, if enough are present.</summary>
    public int Drawn => (int)Math.Min(int.MaxValue, Math.Ceiling((Count * OverSelect) - 1e-9));

    /// <summary>All settings in one line.</summary>
    public override string ToString() =>
        Own is not null ? $"{Own}"
        : Kind == All ? Kind
        : string.Create(
            CultureInfo.InvariantCulture,
            $"{Kind} {Count} {OverSelect} {Of} {Within} {Bytes} {Rate} {Exploration} {ExplorationDecay} {LeastExploration} {CutOff} "
                + $"{StragglerPenalty} {PreferredDuration} {PacerStep} {PacerWindow}"
        );
}
