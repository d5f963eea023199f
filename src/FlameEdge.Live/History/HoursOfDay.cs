using System.Buffers.Binary;
using FlameEdge.Files;

namespace FlameEdge.Live.History;

/// <summary>A device's hourly figures of one day on disk. Each figure is one byte: its place in the day's range of its value.</summary>
/// <remarks>A document has a head, the number of hours, the hours and the figures. Releases up to 0.5.0 wrote this type as JSON.</remarks>
/// <param name="Form">A hash of the names of the values.</param>
/// <param name="Hours">The hours of the day that have figures, from 0.</param>
/// <param name="Figures">For each value: the ends of the day's range as little-endian floats, then five bytes for each hour.</param>
internal sealed record HoursOfDay(string Form, byte[] Hours, byte[] Figures)
{
    // The mean, the lowest, the highest, and the ends of the usual range.
    private const int PerHour = 5;
    private const int Head = 2 * sizeof(float);
    private const byte Missing = byte.MaxValue;
    private const double Steps = Missing - 1;

    // The key, the form and the list of hours.
    private const int BytesBesideFigures = 96;

    /// <summary>The size of a whole day.</summary>
    public static long BytesOf(int valueCount) => BytesBesideFigures + ((long)valueCount * (Head + (HourFigures.PerDay * PerHour)));

    /// <summary>Reads a document of any release; null if there is none, or if it is damaged or has a later format.</summary>
    public static HoursOfDay? Read(byte[]? document)
    {
        HoursOfDay? day =
            PackedHead.FormOf(document) is not { } form ? HistoryJson.Default.HoursOfDay.TryRead(document)
            : document.AsSpan(PackedHead.Bytes) is [var count, .. var rest] && count <= rest.Length
                ? new(form, rest[..count].ToArray(), rest[count..].ToArray())
            : null;
        return day is { Form: not null, Hours: { } hours, Figures: not null } && hours.Distinct().Count() == hours.Length ? day : null;
    }

    /// <summary>Packs the hours of one day. There must be at least one.</summary>
    public static byte[] Write(string form, IReadOnlyList<HourFigures> hours)
    {
        var valueCount = hours[0].Means.Length;
        var day = ValueRanges.Around(hours.SelectMany(static hour => new[] { hour.Extremes, hour.Usual }), valueCount);
        var size = Head + (hours.Count * PerHour);
        var bytes = new byte[valueCount * size];
        for (var value = 0; value < valueCount; value++)
        {
            var place = bytes.AsSpan(value * size, size);
            BinaryPrimitives.WriteSingleLittleEndian(place, day.Lows[value]);
            BinaryPrimitives.WriteSingleLittleEndian(place[sizeof(float)..], day.Highs[value]);
            var at = Head;
            foreach (var hour in hours)
            {
                var range = (day.Lows[value], day.Highs[value]);
                place[at++] = Pack(hour.Means[value], range);
                place[at++] = Pack(hour.Extremes.Lows[value], range, outwards: -1);
                place[at++] = Pack(hour.Extremes.Highs[value], range, outwards: 1);
                place[at++] = Pack(hour.Usual.Lows[value], range);
                place[at++] = Pack(hour.Usual.Highs[value], range);
            }
        }

        return
        [
            .. PackedHead.Of(form),
            (byte)hours.Count,
            .. hours.Select(static hour => (byte)(hour.Hour % HourFigures.PerDay)),
            .. bytes,
        ];
    }

    /// <summary>Unpacks the hours.</summary>
    /// <param name="day">The number of the day since 1970.</param>
    public IEnumerable<HourFigures> HoursOf(long day) =>
        Hours.Select(
            (hour, index) =>
            {
                var first = index * PerHour;
                return new HourFigures(
                    (day * HourFigures.PerDay) + hour,
                    Unpack(first),
                    new(Unpack(first + 1), Unpack(first + 2)),
                    new(Unpack(first + 3), Unpack(first + 4))
                );
            }
        );

    // With a direction, the stored figure never lies on the other side of the true one.
    private static byte Pack(float figure, (double Low, double High) range, int outwards = 0)
    {
        if (!float.IsFinite(figure))
        {
            return Missing;
        }

        var nearest = range.High > range.Low ? Math.Round((figure - range.Low) / (range.High - range.Low) * Steps) : 0;
        var isInside = ((double)figure - FigureOf(nearest, range)) * outwards > 0;
        return (byte)Math.Clamp(isInside ? nearest + outwards : nearest, 0, Steps);
    }

    private static float FigureOf(double steps, (double Low, double High) range) =>
        (float)(((range.Low * (Steps - steps)) + (range.High * steps)) / Steps);

    private float[] Unpack(int figure)
    {
        var size = Head + (Hours.Length * PerHour);
        var figures = new float[Figures.Length / size];
        for (var value = 0; value < figures.Length; value++)
        {
            var bytes = Figures.AsSpan(value * size, size);
            var range = (BinaryPrimitives.ReadSingleLittleEndian(bytes), BinaryPrimitives.ReadSingleLittleEndian(bytes[sizeof(float)..]));
            figures[value] = bytes[Head + figure] == Missing ? float.NaN : FigureOf(bytes[Head + figure], range);
        }

        return figures;
    }
}
