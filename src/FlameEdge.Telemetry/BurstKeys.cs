using FlameEdge.Models.Telemetry;
using FlameEdge.Topology;

namespace FlameEdge.Telemetry;

/// <summary>Reads a dataset's key <c>burst</c>, and checks it and <c>bins</c>.</summary>
internal static class BurstKeys
{
    /// <summary>Messages without numbers that come within this time are parts of one burst.</summary>
    public const double UsualPauseSeconds = 1;

    /// <summary>The largest value of <c>pauseSeconds</c>.</summary>
    public const double LongestPauseSeconds = 3600;

    // Numbers show a lost part, so such parts may be further apart.
    private const double NumberedPauseSeconds = 10;

    private static readonly string[] s_keys = ["part", "partLevel", "parts", "id", "idLevel", "countsDown", "pauseSeconds"];

    /// <summary>The longest pause between two parts of a burst, in seconds.</summary>
    public static double PauseOf(TelemetryBurst? burst) =>
        burst?.PauseSeconds ?? (burst?.IsNumbered == true ? NumberedPauseSeconds : UsualPauseSeconds);

    /// <summary>Reads <c>burst</c>; null if it is absent.</summary>
    public static TelemetryBurst? Read(FieldValue? value) =>
        value?.Mapping(s_keys, """a mapping such as { "part": "part", "parts": "parts" }""") is not { } fields
            ? null
            : new()
            {
                Part = fields.Value("part")?.Quoted(),
                PartLevel = fields.Whole("partLevel", 0, int.MaxValue),
                Parts = fields.Value("parts")?.Quoted(),
                Id = fields.Value("id")?.Quoted(),
                IdLevel = fields.Whole("idLevel", 0, int.MaxValue),
                CountsDown = fields.Given("countsDown")?.Flag() ?? false,
                PauseSeconds = fields.Value("pauseSeconds")?.Number(0.01, LongestPauseSeconds),
            };

    /// <summary>The rules between these keys and the others.</summary>
    public static IEnumerable<(string Key, bool IsSound, string Why)> Checks(TelemetrySettings settings) =>
        (settings.Burst is { } burst ? OfBurst(settings, burst) : []).Concat(settings.Bins is null ? [] : OfBins(settings));

    private static IEnumerable<(string Key, bool IsSound, string Why)> OfBurst(TelemetrySettings settings, TelemetryBurst burst)
    {
        yield return (
            "burst",
            settings is { IsMedia: false, Window: { Samples: not null, Step: null }, Filter.Length: > 0 },
            "it needs 'filter', and 'window.samples' with the length of a burst. Pictures, sound and 'window.step' do not work with it"
        );
        var hasFields = settings.Format == "json" && !SampleBytes.AreWholeMessages(settings);
        foreach (var (key, name) in new[] { ("part", burst.Part), ("parts", burst.Parts), ("id", burst.Id) })
        {
            yield return (
                $"burst.{key}",
                name is null || (hasFields && TelemetryChecks.IsName(name)),
                "name a field of JSON messages. Other messages need 'partLevel' and 'idLevel'"
            );
        }

        var levels = settings.Filter.EndsWith('#') ? int.MaxValue : settings.Filter.Split('/').Length;
        foreach (var (key, level, name) in new[] { ("part", burst.PartLevel, burst.Part), ("id", burst.IdLevel, burst.Id) })
        {
            yield return (
                $"burst.{key}Level",
                level is not { } own || (own < levels && name is null && !settings.DeviceLevels.Contains(own)),
                $"name a level of the filter that is no 'deviceLevel', and remove '{key}'; the first level is 0"
            );
        }

        yield return (
            "burst",
            burst.IsNumbered || burst is { Parts: null, CountsDown: false },
            "'parts' and 'countsDown' need the number of each part; add 'part' or 'partLevel'"
        );
    }

    private static IEnumerable<(string Key, bool IsSound, string Why)> OfBins(TelemetrySettings settings) =>
        [
            (
                "bins",
                settings is { IsMedia: false, Features: [RawFeatures.Spectrum], Bands: [], Window: { Samples: not null, Step: null } },
                $"it needs \"features\": [\"{RawFeatures.Spectrum}\"], and 'window.samples' with the number of bins. "
                    + "Other features, 'bands' and 'window.step' do not work with it"
            ),
        ];
}
