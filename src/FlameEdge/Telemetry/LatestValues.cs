namespace FlameEdge.Telemetry;

/// <summary>The last value of each field of one device, for fields that a message lacks or that have topics of their own.</summary>
/// <remarks>
/// Values on topics of their own make a sample when all have come again, or when one comes again before the others: those have not changed.
/// </remarks>
/// <param name="isOwn">Which fields have a topic of their own: [fields].</param>
internal sealed class LatestValues(IReadOnlyList<bool> isOwn)
{
    private readonly double[] _latest = [.. Enumerable.Repeat(double.NaN, isOwn.Count)];
    private readonly bool[] _isNew = new bool[isOwn.Count];

    /// <summary>Takes a value.</summary>
    /// <param name="field">The field.</param>
    /// <param name="value">NaN for a missing one.</param>
    /// <param name="isReading">
    /// False for an old value that the broker repeats: it is known from then on, but nothing has been measured.
    /// </param>
    /// <returns>The sample that it completes: [fields][1]; null for none.</returns>
    public double[][]? Take(int field, double value, bool isReading)
    {
        var completed = isReading && _isNew[field] ? Sample() : null;
        _latest[field] = value;
        _isNew[field] |= isReading;
        return completed ?? (_isNew.SequenceEqual(isOwn) ? Sample() : null);
    }

    /// <summary>Puts the last values in the place of fields that the samples lack.</summary>
    /// <param name="samples">The samples, which are changed.</param>
    /// <param name="isNewest">True if their own values are the last ones from here on; false for a late message.</param>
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
