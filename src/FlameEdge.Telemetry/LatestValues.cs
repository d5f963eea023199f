namespace FlameEdge.Telemetry;

/// <summary>The last value of each field of one device, for fields that a message lacks or that have topics of their own.</summary>
/// <remarks>
/// Values on separate topics make a sample when each field has a new value, or when one field arrives a second time. The other fields then
/// count as unchanged.
/// </remarks>
/// <param name="isOwn">Which fields have a topic of their own: [fields].</param>
internal sealed class LatestValues(IReadOnlyList<bool> isOwn)
{
    private readonly double[] _latest = [.. Enumerable.Repeat(double.NaN, isOwn.Count)];
    private readonly bool[] _isNew = new bool[isOwn.Count];

    /// <summary>Takes a value.</summary>
    /// <param name="value">The value; NaN if it is missing.</param>
    /// <param name="isReading">
    /// False for an old value that the broker repeats. It is stored, but does not count as a new measurement.
    /// </param>
    /// <returns>The sample that it completes: [fields][1]; null for none.</returns>
    public double[][]? Take(int field, double value, bool isReading)
    {
        var completed = isReading && _isNew[field] ? Sample() : null;
        _latest[field] = value;
        _isNew[field] |= isReading;
        return completed ?? (_isNew.SequenceEqual(isOwn) ? Sample() : null);
    }

    /// <summary>Fills the fields that the samples lack with their last values.</summary>
    /// <param name="samples">The samples, which are changed.</param>
    /// <param name="isNewest">True to store the samples' values as the last values; false for a late message.</param>
    public void Fill(TelemetrySamples samples, bool isNewest)
    {
        for (var field = 0; field < _latest.Length; field++)
        {
            if (isOwn[field] || samples.Absent?[field] == true)
            {
                Array.Fill(samples.Fields[field], _latest[field]);
            }
            else if (isNewest)
            {
                _latest[field] = samples.Fields[field][^1];
            }
        }
    }

    /// <summary>Which of the first fields have a value from the shared topics. Bit n represents field n.</summary>
    public ulong Held(int fieldCount)
    {
        var held = 0UL;
        for (var field = 0; field < fieldCount; field++)
        {
            held |= isOwn[field] || double.IsNaN(_latest[field]) ? 0 : 1UL << field;
        }

        return held;
    }

    /// <summary>Makes fields missing until their next value.</summary>
    /// <param name="fields">Bit n represents field n.</param>
    public void Forget(ulong fields)
    {
        for (var field = 0; field < _latest.Length && fields != 0; field++, fields >>= 1)
        {
            if ((fields & 1) == 1)
            {
                _latest[field] = double.NaN;
            }
        }
    }

    /// <summary>Prevents earlier values from completing a sample.</summary>
    public void Clear() => Array.Clear(_isNew);

    /// <summary>Writes all values.</summary>
    public void Write(BinaryWriter writer)
    {
        for (var field = 0; field < _latest.Length; field++)
        {
            writer.Write(_latest[field]);
            writer.Write(_isNew[field]);
        }
    }

    /// <summary>Continues with the values that were written for the same fields.</summary>
    public void Restore(BinaryReader reader)
    {
        for (var field = 0; field < _latest.Length; field++)
        {
            _latest[field] = reader.ReadDouble();
            _isNew[field] = reader.ReadBoolean();
        }
    }

    private double[][]? Sample()
    {
        Array.Clear(_isNew);
        return _latest.All(double.IsNaN) ? null : [.. _latest.Select(static value => new[] { value })];
    }
}
