using FlameEdge.Models.Description;

namespace FlameEdge.Collaborative.Live;

/// <summary>Describes the values of a window that deviate most from the usual, such as <c>motor.amps up, outlet_bar down</c>.</summary>
internal static class MovedValues
{
    private const int MaxFields = 2;
    private const string Mean = " mean";

    // A second field is named only if it deviates by at least this much.
    private const float LeastOfSecond = 3;

    /// <summary>Returns the description of a relative row whose values have these names. With a rate, bands are in hertz.</summary>
    /// <remarks>A value whose z is 0 is never named, so the text can be empty.</remarks>
    public static string Of(IReadOnlyList<string> names, float[] row, double? rateHz = null)
    {
        var fields = names
            .Select((name, index) => (Name: name, Z: row[index]))
            .Where(static value => value.Z != 0)
            .GroupBy(static value => FieldOf(value.Name), StringComparer.Ordinal)
            .Select(static field => field.MaxBy(Weight))
            .OrderByDescending(static value => Math.Abs(value.Z))
            .Where(static (value, place) => place == 0 || Math.Abs(value.Z) >= LeastOfSecond);
        return string.Join(
            ", ",
            fields.Take(MaxFields).Select(value => $"{WindowNames.InHertz(Short(value.Name), rateHz)} {(value.Z > 0 ? "up" : "down")}")
        );
    }

    private static string FieldOf(string name) => WindowNames.Split(name)?.Field ?? name[..Math.Max(0, name.LastIndexOf(' '))];

    // The mean is preferred, because people know it best, and rms, min and max move with it.
    private static float Weight((string Name, float Z) value) => Math.Abs(value.Z) * (IsMean(value.Name) ? 2 : 1);

    private static bool IsMean(string name) => name.EndsWith(Mean, StringComparison.Ordinal);

    private static string Short(string name) => IsMean(name) ? name[..^Mean.Length] : name;
}
