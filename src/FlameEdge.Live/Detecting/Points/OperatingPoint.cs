using System.Text.Json.Serialization;

namespace FlameEdge.Live.Detecting.Points;

/// <summary>One speed and load of a machine, with the usual level of each value there.</summary>
/// <param name="At">The value of each field that sets the point; NaN for one that the device does not send.</param>
/// <param name="Means">The mean level of each value; NaN while it has had none.</param>
/// <param name="Variances">The variance of each level.</param>
[JsonNumberHandling(JsonNumberHandling.AllowNamedFloatingPointLiterals)]
internal sealed record OperatingPoint(float[] At, float[] Means, float[] Variances)
{
    private const int KnownWindows = 12;
    private const int SettledWindows = 48;

    /// <summary>The number of windows that it has learned.</summary>
    public int Windows { get; set; }

    /// <summary>The time that these windows cover.</summary>
    public double Hours { get; set; }

    /// <summary>True once the checks can judge its windows.</summary>
    [JsonIgnore]
    public bool IsKnown => Windows >= KnownWindows && Hours >= 1;

    /// <summary>True once it learns no more, so that it cannot follow a slow fault.</summary>
    [JsonIgnore]
    public bool IsSettled => Windows >= SettledWindows && Hours >= TimeSpan.HoursPerDay;

    /// <summary>The weight of a new window in a mean over as many windows as a settled point has.</summary>
    public static double WeightOf(double hours) => Math.Min(1.0 / SettledWindows, hours / TimeSpan.HoursPerDay);

    /// <summary>The standard deviation of a value's level.</summary>
    public double DeviationOf(int value) => Math.Sqrt(Variances[value]);

    /// <summary>Learns the levels of a window.</summary>
    public void Learn(ReadOnlySpan<double> levels, double hours)
    {
        Windows++;
        Hours += hours;
        for (var value = 0; value < Means.Length; value++)
        {
            if (float.IsNaN(Means[value]))
            {
                Means[value] = (float)levels[value];
            }
            else if (levels[value] - Means[value] is not double.NaN and var miss)
            {
                Means[value] += (float)(miss / Windows);
                Variances[value] = (float)Math.Min((Variances[value] + (miss * miss / Windows)) * (1 - (1.0 / Windows)), float.MaxValue);
            }
        }
    }

    /// <summary>A copy with the values of these places; -1 is a new value.</summary>
    public OperatingPoint Pick(int[] places) =>
        this with
        {
            Means = Array.ConvertAll(places, place => place < 0 ? float.NaN : Means[place]),
            Variances = Array.ConvertAll(places, place => place < 0 ? 0 : Variances[place]),
        };
}
