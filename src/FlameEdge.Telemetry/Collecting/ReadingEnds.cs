using FlameEdge.Data;
using FlameEdge.Models.Telemetry;
using FlameEdge.Topology;

namespace FlameEdge.Telemetry.Collecting;

/// <summary>Finds the least and the greatest reading of each field in a window, because their mean hides a short peak.</summary>
/// <param name="watched">The settings that name the watched features.</param>
internal sealed class ReadingEnds(TelemetrySettings watched)
{
    // From this rate on, samples trace a vibration. Its swing is no peak of the mean, and has features of its own.
    private const double VibrationHz = 10;

    private (int Field, int Place)[]? _means;

    /// <summary>False if the history shows no single readings.</summary>
    public bool HasAny => (_means ??= FindMeans()).Length > 0;

    /// <summary>The figures of an unfinished window, each with the place of its field's mean.</summary>
    public (int Place, float Low, float Mean, float High)[] Of(OpenReadings open) =>
        [
            .. from mean in _means ??= FindMeans()
            let one = open.Of(mean.Field)
            where !double.IsNaN(one.Mean)
            select (mean.Place, WindowRecipe.Finite(one.Low), WindowRecipe.Finite(one.Mean), WindowRecipe.Finite(one.High)),
        ];

    /// <summary>The ends, each with the place of its field's mean; null if the window has no more to show than its values.</summary>
    public (int Place, float Low, float High)[]? Of(SampleWindow window)
    {
        if (window.Fields[0].Length < 2 || (_means ??= FindMeans()).Length == 0)
        {
            return null;
        }

        var ends = new (int Place, float Low, float High)[_means.Length];
        foreach (var (index, (field, place)) in _means.Index())
        {
            var low = double.NaN;
            var high = double.NaN;
            foreach (var sample in window.Fields[field])
            {
                low = double.MinNumber(low, sample);
                high = double.MaxNumber(high, sample);
            }

            ends[index] = (place, WindowRecipe.Finite(low), WindowRecipe.Finite(high));
        }

        return ends;
    }

    private (int Field, int Place)[] FindMeans()
    {
        if (watched.RateHz >= VibrationHz || watched.Burst is not null || watched.Features.Any(WindowSpec.Spectra.Contains))
        {
            return [];
        }

        List<string> names = [.. WindowFeatures.NamesOf(watched)];
        return
        [
            .. watched
                .Fields.Select(
                    (name, field) => (field, Place: names.FindIndex(one => one == $"{name} mean" || one == $"{name} per hour mean"))
                )
                .Where(static mean => mean.Place >= 0),
        ];
    }
}
