using FlameEdge.Models.Telemetry;
using FlameEdge.Telemetry.Media;
using FlameEdge.Topology;

namespace FlameEdge.Telemetry;

/// <summary>Checks the keys that differ in a dataset of pictures or clips.</summary>
internal static class MediaChecks
{
    /// <summary>The largest <c>size</c>. The texture of a larger picture takes more time and memory, and is no better.</summary>
    public const int MaxSide = 1024;

    /// <summary>Returns each check with its key, whether it passed, and the requirement.</summary>
    public static IEnumerable<(string Key, bool IsSound, string Why)> Of(TelemetrySettings settings)
    {
        const string OnlyPictures = "it needs the format images; remove this key";
        var isPictures = settings.Format == SampleFormats.Pictures;
        yield return ("size", isPictures || settings.Size is null, OnlyPictures);
        yield return ("size", settings.Size is null or { Count: 1 or 2 }, "write one number, or the height and the width");
        yield return ("bits", isPictures || settings.Bits is null, OnlyPictures);
        if (!settings.IsMedia)
        {
            yield break;
        }

        yield return (
            "fields",
            settings.Fields.Count <= 1 && settings.Fields.TrueForAll(TelemetryChecks.IsName),
            "name only the field that holds the file as base64, or remove this key"
        );
        yield return (
            "columns",
            settings.Columns.Count <= TelemetryChecks.MaximumFields
                && settings.Columns.TrueForAll(TelemetryChecks.IsName)
                && settings.Columns.Distinct().Count() == settings.Columns.Count,
            $"name at most {TelemetryChecks.MaximumFields} different channels"
        );

        foreach (var (key, isGiven) in Unused(settings).Concat(isPictures ? UnusedByPictures(settings) : []))
        {
            yield return (key, !isGiven, $"the format {settings.Format} does not use it; remove this key");
        }
    }

    /// <summary>Checks the windows of clips.</summary>
    public static IEnumerable<(string Key, bool IsSound, string Why)> OfWindows(TelemetrySettings settings)
    {
        if (settings.Media is not ClipRows { Window: var window })
        {
            yield break;
        }

        yield return ("window.seconds", settings.Window.Seconds is null, "write the length as 'samples'");
        yield return ("features", !window.IsRaw, "no sound is stored, so remove 'samples'. A network in a monitor still gets them");
        if (window.Problem is var (key, wanted))
        {
            yield return (key == "features" ? key : $"window.{key}", false, $"it must be {wanted}");
        }
    }

    private static (string Key, bool IsGiven)[] Unused(TelemetrySettings settings) =>
        [
            ("states", settings.States is not null),
            ("topics", settings.Topics.Count > 0),
            ("onlyChanges", settings.OnlyChanges),
            ("timeField", settings.TimeField is not null),
            ("qualityField", settings.QualityField is not null),
            ("decode", settings.Decode is not null),
            ("bands", settings.Bands.Count > 0),
            ("counters", settings.Counters.Count > 0),
            ("label.rules", settings.Label.Rules.Count > 0),
        ];

    private static (string Key, bool IsGiven)[] UnusedByPictures(TelemetrySettings settings) =>
        [
            ("window", settings.Window is not { Samples: null, Seconds: null, Step: null }),
            ("features", settings.Features.Count > 0),
            ("columns", settings.Columns.Count > 0),
            ("rateHz", settings.RateHz is not null),
        ];
}
