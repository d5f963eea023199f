namespace FlameEdge.Telemetry;

/// <summary>The last value of each field that comes on a topic of its own, of one device. A sample is complete when all have come anew, or when one comes again before the others: those have not changed.</summary>
/// <param name="isOwn">Which fields have a topic of their own: [fields].</param>
internal sealed class LatestValues(IReadOnlyList<bool> isOwn)
{
    private readonly double[] latest = [.. Enumerable.Repeat(double.NaN, isOwn.Count)];
    private readonly bool[] isNew = new bool[isOwn.Count];

    /// <summary>Takes a value.</summary>
    /// <param name="field">The field.</param>
    /// <param name="value">NaN for a missing one.</param>
    /// <param name="isReading">False for an old value that the broker repeats: it is known from then on, but nothing has been measured.</param>
    /// <returns>The sample that it completes: [fields][1]; null for none.</returns>
    public double[][]? Take(int field, double value, bool isReading)
    {
        var completed = isReading && isNew[field] ? Sample() : null;
        latest[field] = value;
        isNew[field] |= isReading;
        return completed ?? (isNew.SequenceEqual(isOwn) ? Sample() : null);
    }

    /// <summary>Puts the last values beside samples of the other fields.</summary>
    public void Fill(TelemetrySamples samples)
    {
        for (var field = 0; field < latest.Length; field++)
        {
            if (isOwn[field])
            {
                Array.Fill(samples.Fields[field], latest[field]);
            }
        }
    }

    /// <summary>Lets no value that came before now complete a sample.</summary>
    public void Clear() => Array.Clear(isNew);

    private double[][]? Sample()
    {
        Array.Clear(isNew);
        return latest.All(double.IsNaN) ? null : [.. latest.Select(static value => new[] { value })];
    }
}
