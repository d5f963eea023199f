namespace FlameEdge.Onnx.Predicting;

/// <summary>The 16 directions of the wind.</summary>
internal static class CompassPoints
{
    /// <summary>Clockwise from north, a sixteenth of a turn each.</summary>
    public static readonly IReadOnlyList<string> Names =
    [
        "N",
        "NNE",
        "NE",
        "ENE",
        "E",
        "ESE",
        "SE",
        "SSE",
        "S",
        "SSW",
        "SW",
        "WSW",
        "W",
        "WNW",
        "NW",
        "NNW",
    ];
}
