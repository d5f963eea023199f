using static System.FormattableString;

namespace FlameEdge.Live.Settings;

/// <summary>The fixed limit of a field. A reading above or below it raises an alarm.</summary>
internal sealed record FieldLimit(string Field, double? Above = null, double? Below = null)
{
    /// <summary>True if the limit has no side.</summary>
    internal bool IsOff => Above is null && Below is null;

    /// <summary>The limit in words, such as <c>oil above 80</c>.</summary>
    internal string Text =>
        (Above, Below) switch
        {
            (_, null) => Invariant($"{Field} above {Above}"),
            (null, _) => Invariant($"{Field} below {Below}"),
            _ => Invariant($"{Field} above {Above} or below {Below}"),
        };

    /// <summary>Why the limit cannot be used; null if it can.</summary>
    internal string? Problem => Below > Above ? $"every reading would raise an alarm for {Text}; make 'above' the higher number" : null;

    /// <summary>True if a value lies beyond the limit.</summary>
    public bool IsBrokenBy(double value) => value > Above || value < Below;

    public static FieldLimit Of(LimitSettings settings) => new(settings.Field, settings.Above, settings.Below);
}
