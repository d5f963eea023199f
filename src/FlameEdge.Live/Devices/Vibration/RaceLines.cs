using FlameEdge.Telemetry;

namespace FlameEdge.Live.Devices.Vibration;

/// <summary>The lines of a race in the envelope of one axis.</summary>
/// <param name="Order">The strikes in one turn of the shaft, as they were measured.</param>
/// <param name="Height">The geometric mean of the first three lines, as a multiple of the floor.</param>
internal sealed record RaceLines(Race Race, double Order, double Height)
{
    /// <summary>The floor is the median up to this multiple of the higher order.</summary>
    public const int Reach = 4;

    private const int Harmonics = 3;

    // Balls slip by 1 to 2 %, and a speed from a nameplate is off by about as much.
    private const double Tolerance = 0.04;

    // Noise alone stays below 3.
    private const double LeastHeight = 3.5;

    // One high line, such as that of the mains, is no series of strikes.
    private const double LeastOfFirstTwo = 2;

    // The sidebands of one race fall on the lines of the other.
    private const double Lead = 1.5;

    // With fewer strikes in a burst, the lines of both races merge.
    private const double FewestStrikes = 8;

    // A loose part strikes once a turn. It has lines at all whole orders, and each is at least half as high as the one before.
    private const double ShaftTolerance = 0.01;
    private const double ShaftShare = 0.5;

    /// <summary>The index of the field that shows the lines.</summary>
    public int Field { get; init; }

    private bool IsOfShaft { get; init; }

    /// <summary>The race's word in messages; null for none.</summary>
    public static string? NameOf(Race race) =>
        race switch
        {
            Race.Outer => "outer",
            Race.Inner => "inner",
            _ => null,
        };

    /// <summary>The lines of the race that stands out; null if none does, or if the burst cannot show the lines.</summary>
    /// <param name="axes">The envelope of each field. It is computed only if the bearing has its speed and both orders.</param>
    public static RaceLines? Find(IEnumerable<EnvelopeSpectrum> axes, LiveBearing bearing)
    {
        if (bearing is not { Rpm: { } rpm, Outer: { } outer, Inner: { } inner })
        {
            return null;
        }

        var turnHz = rpm / 60;
        var topHz = Reach * Math.Max(outer, inner) * turnHz;
        List<RaceLines> found = [];
        foreach (var (field, envelope) in axes.Index())
        {
            var hasRoom = topHz <= envelope.TopHz && Math.Min(outer, inner) * turnHz * envelope.Seconds >= FewestStrikes;
            if (hasRoom && envelope.FloorUpTo(topHz) is > 0 and var floor)
            {
                found.Add(Highest(Race.Outer, outer, turnHz, envelope, floor) with { Field = field });
                found.Add(Highest(Race.Inner, inner, turnHz, envelope, floor) with { Field = field });
            }
        }

        return
            found.MaxBy(static lines => lines.Height) is { Height: >= LeastHeight, IsOfShaft: false } best
            && found.TrueForAll(other => other.Race == best.Race || Lead * other.Height <= best.Height)
            ? best
            : null;
    }

    /// <summary>The end of an alarm's text, which <see cref="CauseText.Split"/> finds again.</summary>
    public string Words(MonitorRules terms) =>
        $"; {NameOf(Race)}{CauseText.RaceMark}{terms.Captions.NameOf(terms.Fields[Field])} knocks at {NumberWords.Of(Order, 3)} times "
        + $"the shaft's speed, {NumberWords.Of(Height, 2)} times the floor";

    private static RaceLines Highest(Race race, double order, double turnHz, EnvelopeSpectrum envelope, double floor)
    {
        // The highest line moves by half a bin in each step.
        var steps = (int)Math.Ceiling(2 * Harmonics * Tolerance * order * turnHz / envelope.BinHz);
        var (bestOrder, bestProduct) = (order, 0.0);
        for (var step = -steps; step <= steps; step++)
        {
            var tried = order * (1 + (Tolerance * step / steps));
            var (first, second) = (envelope.At(tried * turnHz) / floor, envelope.At(2 * tried * turnHz) / floor);
            var product = first * second * envelope.At(Harmonics * tried * turnHz) / floor;
            if (product > bestProduct && Math.Min(first, second) >= LeastOfFirstTwo)
            {
                (bestOrder, bestProduct) = (tried, product);
            }
        }

        var whole = Math.Round(bestOrder);
        var isOfShaft =
            Math.Abs(bestOrder - whole) <= ShaftTolerance * whole
            && envelope.At(bestOrder * turnHz * (whole + 1) / whole) >= ShaftShare * envelope.At(bestOrder * turnHz);
        return new(race, bestOrder, Math.Cbrt(bestProduct)) { IsOfShaft = isOfShaft };
    }
}
