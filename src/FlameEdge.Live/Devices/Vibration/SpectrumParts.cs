using System.Globalization;
using System.Text;
using System.Text.Json.Nodes;
using FlameEdge.Channels;
using FlameEdge.Data;
using FlameEdge.Live.Detecting;
using FlameEdge.Models.Description;
using FlameEdge.Telemetry;

namespace FlameEdge.Live.Devices.Vibration;

/// <summary>A copy of a device's last burst, from which the reply to the command <c>spectrum</c> is computed.</summary>
/// <param name="Axes">The samples of each field.</param>
/// <param name="Usual">The device's usual ranges; empty while it learns them.</param>
internal sealed record SpectrumParts(DateTimeOffset Time, List<double[]> Axes, LiveBearing Bearing, IReadOnlyList<UsualRange> Usual)
{
    // Two lists of this length keep a message under 4096 bytes. They have no phases, so the samples cannot be restored from them.
    private const int MaxPoints = 256;

    // Without a speed and orders, the envelope is shown up to here. Most bearings have their first lines below it.
    private const double UsualTopHz = 500;
    private const double HighestShown = 999;
    private const double LeastPower = 1e-12;

    /// <summary>Copies the last burst of a device; null if it has none.</summary>
    public static SpectrumParts? Of(WatchedDevice? device) =>
        device?.Bearing is { Burst: { } burst } bearing ? new(burst.Time, [.. burst.Axes], bearing.Used, [.. device.Status.Ranges]) : null;

    /// <summary>One message for each axis; without a burst, one message that has no field.</summary>
    /// <param name="mark">The id that the client gave its request.</param>
    public static IReadOnlyList<byte[]> MessagesOf(SpectrumParts? burst, string mark, MonitorRules terms)
    {
        var parts =
            burst is null || terms.RateHz is not { } rate
                ?
                [
                    [],
                ]
                : burst.PartsOf(terms, rate);
        foreach (var (index, part) in parts.Index())
        {
            part.Insert(0, "id", mark);
            part.Insert(1, "part", index + 1);
            part.Insert(2, "parts", parts.Count);
        }

        return parts.ConvertAll(static part => Encoding.UTF8.GetBytes(part.ToJsonString()));
    }

    private List<JsonObject> PartsOf(MonitorRules terms, double rateHz)
    {
        var envelopes = Axes.ConvertAll(axis => new EnvelopeSpectrum(axis, rateHz));
        var race = RaceLines.NameOf(RaceLines.Find(envelopes, Bearing)?.Race ?? Race.None);
        var topHz = Math.Min(envelopes[0].TopHz, RaceLines.Reach * Bearing.Inner * Bearing.Rpm / 60 ?? UsualTopHz);
        return
        [
            .. Axes.Select(
                (axis, field) =>
                    new JsonObject
                    {
                        ["field"] = terms.Fields[field],
                        ["time"] = Time.UtcDateTime.ToString(UtcSeconds.Form, CultureInfo.InvariantCulture),
                        ["rateHz"] = rateHz,
                        ["rpm"] = Number(Bearing.Rpm, 1),
                        ["outer"] = Bearing.Outer,
                        ["inner"] = Bearing.Inner,
                        ["race"] = race,
                        ["spectrum"] = LevelsOf(WindowRecipe.PowerOf(axis)),
                        ["usual"] = UsualOf(terms, field),
                        ["envelopeHz"] = Number(topHz, 2),
                        ["envelope"] = HeightsOf(envelopes[field], topHz),
                    }
            ),
        ];
    }

    // Each point has the level that its band would have if all of the band were like it. So points and bands share one scale.
    private static JsonArray LevelsOf(double[] power)
    {
        var points = Math.Min(MaxPoints, power.Length);
        var share = (double)points / Topology.WindowSpec.SpectrumBands;
        return [.. power.Chunk(power.Length / points).Select(bins => Decibels(Math.Log10(LeastPower + (share * bins.Sum()))))];
    }

    private JsonArray UsualOf(MonitorRules terms, int field) =>
        [
            .. from range in Usual
            where
                range.Value / terms.ValuesOfField == field && WindowNames.Split(terms.Values[range.Value])?.Feature == RawFeatures.Spectrum
            orderby range.Value
            select (JsonNode)new JsonArray(Decibels(range.Low), Decibels(range.High)),
        ];

    // Each point has the highest line of its stretch, as a multiple of the floor.
    private static JsonArray HeightsOf(EnvelopeSpectrum envelope, double topHz)
    {
        var floor = envelope.FloorUpTo(topHz);
        var steps = (int)Math.Ceiling(2 * topHz / envelope.BinHz / MaxPoints);
        var heights = Enumerable.Range(0, MaxPoints * steps).Select(step => envelope.At(topHz * (step + 0.5) / (MaxPoints * steps)));
        return [.. heights.Chunk(steps).Select(some => Number(Math.Min(HighestShown, some.Max() / floor), 1))];
    }

    private static JsonNode? Decibels(double logarithm) => Number(10 * logarithm, 1);

    private static JsonNode? Number(double? value, int decimals) =>
        value is { } number && double.IsFinite(number) ? (JsonNode)Math.Round(number, decimals) : null;
}
