namespace FlameEdge.Models.Description;

/// <summary>The 16 directions of the wind.</summary>
internal static class CompassPoints
{
    /// <summary>The names of the directions, clockwise from north in steps of 22.5 degrees.</summary>
    public static readonly string[] Names =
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
