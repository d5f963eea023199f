using System.Text.Json;

namespace FlameEdge.Telemetry.Finding;

/// <summary>Finds the samples in a long JSON list: numbers, triples, or objects with axes.</summary>
internal static class SampleLists
{
    private const int Axes = 3;

    // A time, and the nine axes of an inertial sensor.
    private const int MaxColumns = 10;

    /// <summary>A value for each series of samples in the list; empty if it holds something else.</summary>
    /// <param name="path">The list's path; null if the list is the whole message.</param>
    /// <param name="list">A list with at least one item.</param>
    public static List<SeenValue> Of(string? path, JsonElement list)
    {
        var last = list[list.GetArrayLength() - 1];
        if (ReadingValue.Of(last) is not null)
        {
            return [ValueOf(path ?? JsonPath.Every, [.. list.EnumerateArray().Select(static item => NumberIn(item))])];
        }

        var start = path is null ? JsonPath.Every : $"{path}.{JsonPath.Every}";
        return
        [
            .. from level in ColumnsOf(last).Take(MaxColumns)
            let column = new JsonPath(level)
            let samples = list.EnumerateArray().Select(item => NumberIn(column.Find(item))).ToArray()
            where !Array.TrueForAll(samples, double.IsNaN) && !IsClock(samples)
            select ValueOf($"{start}.{column.Text}", samples),
        ];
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
        };
}
