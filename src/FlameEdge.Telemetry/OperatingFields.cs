using System.Text.Json.Nodes;
using FlameEdge.Models.Telemetry;

namespace FlameEdge.Telemetry;

/// <summary>The fields that set a machine's operating point, such as its speed and its load.</summary>
internal static class OperatingFields
{
    /// <summary>The key that names them.</summary>
    public const string Key = "operatingPoint";

    /// <summary>With more fields, a machine would hardly ever return to a point.</summary>
    public const int MaxCount = 3;

    private static readonly HashSet<string> s_speeds = Words.Set("rpm speed drehzahl tacho");
    private static readonly HashSet<string> s_loads = Words.Set("load torque");
    private static readonly HashSet<string> s_figures = Words.Set("vib vibration vrms grms kurtosis crest");
    private static readonly HashSet<string> s_others = Words.Set(
        "wind air link baud cpu sample sampling vib vibration rms peak max min nominal rated limit set setpoint target ref error cell"
    );

    /// <summary>True for names such as <c>rpm</c> and <c>motor.speed</c>, but not for <c>wind_speed</c> or <c>rated_rpm</c>.</summary>
    public static bool IsSpeed(string field) => Has(field, s_speeds);

    /// <summary>True for a figure that a sensor has computed from its vibration, such as <c>vib_rms</c>.</summary>
    public static bool IsFigure(string field) => Words.Of(field).Exists(s_figures.Contains);

    /// <summary>The value of the key that a search writes for a dataset; null for none.</summary>
    /// <remarks>Only a machine whose vibration is measured gets one. Elsewhere a speed or a load may be the very thing to watch.</remarks>
    /// <param name="values">The single values of its senders.</param>
    /// <param name="fields">The fields of the dataset.</param>
    /// <param name="hasSignal">True if its senders also send samples or a spectrum.</param>
    public static JsonArray? Proposed(IReadOnlyList<string> values, IEnumerable<string> fields, bool hasSignal) =>
        (hasSignal || (values.Any(IsSpeed) && fields.Any(IsFigure))) && Among(values) is [_, ..] point
            ? new([.. point.Select(static name => (JsonNode)name)])
            : null;

    /// <summary>The fields that a search takes for the operating point: the first speed, and the first load.</summary>
    public static List<string> Among(IReadOnlyList<string> fields) =>
        [.. fields.Where(IsSpeed).Take(1).Concat(fields.Where(static field => Has(field, s_loads)).Take(1)).Distinct()];

    /// <summary>Returns each check with its key, whether it passed, and the requirement.</summary>
    public static IEnumerable<(string Key, bool IsSound, string Why)> Checks(TelemetrySettings settings)
    {
        if (settings.OperatingPoint is { } fields)
        {
            var areSound =
                fields.Count <= MaxCount && fields.TrueForAll(TelemetryChecks.IsName) && fields.Distinct().Count() == fields.Count;
            yield return (Key, areSound, $"name at most {MaxCount} different fields, such as [\"rpm\"]");
            yield return (Key, fields.Count == 0 || settings is { IsMedia: false, HasOnlyStates: false }, "it needs measured fields");
        }
    }

    private static bool Has(string field, HashSet<string> names) =>
        Words.Of(field[(field.LastIndexOf('.') + 1)..]) is var words && words.Exists(names.Contains) && !words.Exists(s_others.Contains);
}
