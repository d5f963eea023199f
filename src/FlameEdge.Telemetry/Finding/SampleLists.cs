using System.Runtime.InteropServices;
using System.Text.Json;
using FlameEdge.Telemetry.Decoding;

namespace FlameEdge.Telemetry.Finding;

/// <summary>Finds the samples in a long JSON list: numbers, triples, or objects with axes.</summary>
internal static class SampleLists
{
    private const int Axes = 3;

    // A time, and the nine axes of an inertial sensor.
    private const int MaxColumns = 10;

    // One more than a window holds shows that a list is too long.
    private const int MaxItems = WindowChecks.MaximumSamples + 1;

    /// <summary>A value for each series of samples in the list; empty if it holds something else.</summary>
    /// <param name="path">The list's path; null if the list is the whole message.</param>
    /// <param name="list">A list, or an object with <see cref="NumberedKeys"/>.</param>
    public static List<SeenValue> Of(string? path, JsonElement list)
    {
        var start = path is null ? JsonPath.Every : $"{path}.{JsonPath.Every}";
        var isList = list.ValueKind == JsonValueKind.Array;
        var name = isList ? path ?? start : start;
        if (isList && PlainNumbers(list) is { } numbers)
        {
            return [ValueOf(name, numbers)];
        }

        var items = NumberedKeys.ItemsOf(list).Take(MaxItems).ToList();
        if (items is not [.., var last])
        {
            return [];
        }

        if (ReadingValue.Of(last) is not null)
        {
            return [ValueOf(name, [.. items.Select(static item => NumberIn(item))])];
        }

        return
        [
            .. from level in ColumnsOf(last).Take(MaxColumns)
            let column = new JsonPath(level)
            let samples = items.Select(item => NumberIn(column.Find(item))).ToArray()
            where !Array.TrueForAll(samples, double.IsNaN) && !IsClock(samples)
            select ValueOf($"{start}.{column.Text}", samples),
        ];
    }

    private static double[]? PlainNumbers(JsonElement list)
    {
        var numbers = new double[list.GetArrayLength() < MaxItems ? list.GetArrayLength() : 0];
        return numbers.Length > 0 && NumberList.TryRead(JsonMarshal.GetRawUtf8Value(list), numbers) ? numbers : null;
    }

    private static IEnumerable<string> ColumnsOf(JsonElement item) =>
        item.ValueKind switch
        {
            JsonValueKind.Array when item.GetArrayLength() is >= Axes and <= MaxColumns and var count => Enumerable
                .Range(0, count)
                .Select(static place => $"{place}"),
            JsonValueKind.Object when !JsonItem.HasName(item) => item.EnumerateObject()
                .Select(static member => member.Name)
                .Where(SignalNames.IsVibration),
            _ => [],
        };

    // As in [t, x, y, z]. A coarse clock gives several samples the same time.
    private static bool IsClock(double[] samples) =>
        samples[^1] > samples[0] && samples.Zip(samples.Skip(1)).All(static pair => pair.First <= pair.Second);

    private static double NumberIn(JsonElement? found) => (found is { } element ? ReadingValue.Of(element) : null) ?? double.NaN;

    private static SeenValue ValueOf(string name, double[] samples) =>
        new(name, string.Empty, samples[^1])
        {
            Samples = samples.Length,
            CrossesZero = samples.Any(static sample => sample < 0) && samples.Any(static sample => sample > 0),
            IsMostlyNegative = 4 * samples.Count(static sample => sample < 0) >= 3 * samples.Length,
            IsListOfBytes = Array.TrueForAll(samples, static sample => sample is >= 0 and <= byte.MaxValue && double.IsInteger(sample)),
        };
}
