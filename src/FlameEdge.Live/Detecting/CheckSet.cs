namespace FlameEdge.Live.Detecting;

/// <summary>A set of checks, with their names in settings and messages.</summary>
/// <param name="Bits">One bit for each <see cref="Check"/>.</param>
internal readonly record struct CheckSet(int Bits)
{
    /// <summary>The names, in the order of <see cref="Check"/>.</summary>
    public static readonly string[] Names = ["stuck", "relation", "record", "jump", "clock", "week", "drift", "range"];

    /// <summary>Every check.</summary>
    public static CheckSet All => new((1 << Names.Length) - 1);

    /// <summary>True if the set has a check that learns once a day. All checks except <see cref="Check.Range"/> do.</summary>
    public bool HasDaily => (Bits & ~(1 << (int)Check.Range)) != 0;

    /// <summary>The checks with these names.</summary>
    public static CheckSet Of(IEnumerable<string> names) =>
        new(names.Select(Find).OfType<Check>().Distinct().Sum(static check => 1 << (int)check));

    /// <summary>The check with this name; null for an unknown one.</summary>
    public static Check? Find(string name) => Array.IndexOf(Names, name) is >= 0 and var at ? (Check)at : null;

    /// <summary>The name of a check.</summary>
    public static string NameOf(Check check) => Names[(int)check];

    /// <summary>The checks of the set, in their order.</summary>
    public IEnumerable<Check> Each() => Enum.GetValues<Check>().Where(Has);

    /// <summary>True if the set contains this check.</summary>
    public bool Has(Check check) => (Bits & (1 << (int)check)) != 0;
}
