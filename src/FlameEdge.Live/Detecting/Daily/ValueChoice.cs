namespace FlameEdge.Live.Detecting.Daily;

/// <summary>The values of a window that a check uses.</summary>
internal sealed class ValueChoice
{
    private const string Mean = " mean";

    // The cost of a relation grows with the square of this number.
    private const int MaxValues = 64;
    private static readonly string[] s_essential = [Mean, " std", " minus expected"];
    private readonly int[] _places;
    private readonly float[] _picked;

    private ValueChoice(IEnumerable<(int Index, string Item)> chosen)
    {
        var list = chosen.ToList();
        _places = [.. list.Select(static value => value.Index)];
        _picked = new float[_places.Length];
        Names = [.. list.Select(static value => value.Item)];
        var fields = Names.Select(static name => name[..Math.Max(0, name.LastIndexOf(' '))]).ToList();
        var distinct = fields.Distinct().ToList();
        Fields = [.. fields.Select(field => 1UL << distinct.IndexOf(field))];
    }

    /// <summary>The names of the chosen values.</summary>
    public string[] Names { get; }

    /// <summary>The number of chosen values.</summary>
    public int Count => _places.Length;

    /// <summary>The field of each chosen value, as a bit.</summary>
    public ulong[] Fields { get; }

    /// <summary>The mean of each field, at most 64.</summary>
    public static ValueChoice Means(IReadOnlyList<string> names) =>
        new(names.Index().Where(static value => value.Item.EndsWith(Mean, StringComparison.Ordinal)).Take(MaxValues));

    /// <summary>All values. If there are more than 64, only the means, the deviations and the differences from a model.</summary>
    public static ValueChoice ForBands(IReadOnlyList<string> names)
    {
        var essential = names.Index().Where(static value => s_essential.Any(end => value.Item.EndsWith(end, StringComparison.Ordinal)));
        return new(names.Count > MaxValues && essential.Any() ? essential : names.Index());
    }

    /// <summary>Returns the field's name for the name of a mean. Any other name is returned unchanged.</summary>
    public static string FieldOf(string value) => value.EndsWith(Mean, StringComparison.Ordinal) ? value[..^Mean.Length] : value;

    /// <summary>The chosen values of a window, valid until the next call. NaN marks a missing or infinite value.</summary>
    public ReadOnlySpan<float> Pick(ReadOnlySpan<float> window)
    {
        for (var value = 0; value < _places.Length; value++)
        {
            var place = _places[value];
            _picked[value] = place < window.Length && float.IsFinite(window[place]) ? window[place] : float.NaN;
        }

        return _picked;
    }
}
