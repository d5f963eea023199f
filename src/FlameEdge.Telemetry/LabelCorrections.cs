namespace FlameEdge.Telemetry;

/// <summary>All that people have corrected in a dataset.</summary>
/// <param name="Changes">Renamed and removed classes.</param>
/// <param name="TakenBack">For each class, the count of corrections when rows of it were last taken back at this gateway.</param>
internal sealed record LabelCorrections(ClassChanges Changes, IReadOnlyDictionary<string, uint> TakenBack)
{
    /// <summary>The most classes in <see cref="TakenBack"/>.</summary>
    public const int MaxClasses = 64;

    public static LabelCorrections None { get; } = new(ClassChanges.None, new Dictionary<string, uint>(StringComparer.Ordinal));

    /// <summary>The classes of the settings.</summary>
    public IReadOnlyList<string> Named { get; init; } = [];

    /// <summary>True if the dataset has a <c>label</c>, so that not all rows come from answers.</summary>
    public bool HasLabel { get; init; }

    /// <summary>The count of corrections. It only grows.</summary>
    public uint Count => TakenBack.Values.DefaultIfEmpty().Max();

    /// <summary>The present name of a class; null if it was removed.</summary>
    public string? NameOf(string name) => Changes.NameOf(name, Named);
}
