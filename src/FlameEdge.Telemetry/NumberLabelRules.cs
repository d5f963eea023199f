using FlameEdge.Models.Telemetry;
using FlameEdge.Topology;

namespace FlameEdge.Telemetry;

/// <summary>The measured values that jobs learn from a dataset.</summary>
/// <param name="Labels">The fields, with their units, and their scale if it is given.</param>
/// <param name="Ahead">How much later than its row a value is measured; null for the row's own time.</param>
/// <param name="Lags">Ages of values that are features too, ascending.</param>
internal sealed record NumberLabelRules(IReadOnlyList<LabelSpec> Labels, TimeSpan? Ahead, IReadOnlyList<TimeSpan> Lags)
{
    /// <summary>How long a value stays valid if no other follows; null if it is valid only near its own time.</summary>
    public TimeSpan? Hold { get; init; }

    /// <summary>Reads valid settings; null if labels are classes, or if there are no labels.</summary>
    public static NumberLabelRules? Of(TelemetrySettings settings) =>
        !settings.LearnsNumbers
            ? null
            : new(
                settings.Label is { Field: { } field } label
                    ?
                    [
                        new()
                        {
                            Column = field,
                            Unit = label.Unit,
                            Mean = label.Mean,
                            Deviation = label.Deviation,
                        },
                    ]
                    :
                    [
                        .. settings.Label.Fields.Select(
                            (name, at) => new LabelSpec { Column = name, Unit = settings.Label.Units.ElementAtOrDefault(at) }
                        ),
                    ],
                TimeOf(settings.Ahead),
                [.. settings.Lags.Select(TimeOf).OfType<TimeSpan>().Distinct().Order()]
            )
            {
                Hold = TimeOf(settings.Hold),
            };

    /// <summary>Parses a duration such as <c>15m</c>; null if the text is not one.</summary>
    public static TimeSpan? TimeOf(string? text) =>
        text is not null && Durations.TryParse(text.Replace(" ", "", StringComparison.Ordinal), out var time) ? time : null;
}
