namespace FlameEdge.Live.Detecting;

/// <summary>A set of checks, with their names in settings and messages.</summary>
/// <param name="Bits">One bit for each <see cref="Check"/>.</param>
internal readonly record struct CheckSet(int Bits)
{
    /// <summary>The number of members of <see cref="Check"/>.</summary>
    public const int Count = (int)Check.Range + 1;

    private static readonly string[] s_names = ["stuck", "relation", "record", "jump", "clock", "week", "drift", "relation", "range"];

    /// <summary>The names that people can choose.</summary>
    public static string[] Names { get; } = [.. s_names.Distinct()];

    /// <summary>Every check.</summary>
    public static CheckSet All => new((1 << Count) - 1);

    /// <summary>True if the set has a check that learns once a day. All checks except <see cref="Check.Range"/> do.</summary>
    public bool HasDaily => (Bits & ~(1 << (int)Check.Range)) != 0;

    /// <summary>The checks with these names.</summary>
    public static CheckSet Of(IEnumerable<string> names) =>
        new(All.Each().Where(check => names.Contains(NameOf(check))).Sum(static check => 1 << (int)check));

    /// <summary>The name of a check in settings and messages.</summary>
    public static string NameOf(Check check) => s_names[(int)check];

    /// <summary>The name of a check in the stored state. No two checks have the same.</summary>
    public static string KeyOf(Check check) => check == Check.Far ? "far" : NameOf(check);

    /// <summary>The checks of the set, in their order.</summary>
    public IEnumerable<Check> Each() => Enum.GetValues<Check>().Where(Has);

    /// <summary>A copy with or without a check.</summary>
    public CheckSet With(Check check, bool has) => new(has ? Bits | (1 << (int)check) : Bits & ~(1 << (int)check));

    /// <summary>True if the set contains this check.</summary>
    public bool Has(Check check) => (Bits & (1 << (int)check)) != 0;
}
