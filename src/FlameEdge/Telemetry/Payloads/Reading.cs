namespace FlameEdge.Telemetry.Payloads;

/// <summary>What a message has of one device at one time, in any format. <see cref="SampleMaker"/> makes samples of it.</summary>
internal sealed class Reading(int fieldCount)
{
    /// <summary>[fields][samples]; null for a field that is not in the message, NaN for a value that is missing or unreadable.</summary>
    public double[]?[] Values { get; } = new double[fieldCount][];

    /// <summary>The device's whole name; null where the topic is enough.</summary>
    public string? Device { get; set; }

    /// <summary>The time of the first sample; null for none.</summary>
    public ReadingTime? Time { get; set; }

    /// <summary>The text of the label's field; null for none.</summary>
    public string? Label { get; set; }

    /// <summary>The fields that held something other than a number, with what came and the remedy; null for none.</summary>
    public List<(int Field, string Why)>? Unreadable { get; private set; }

    /// <summary>True if none of the fields is in it.</summary>
    public bool IsEmpty => Values[0] is null && Array.TrueForAll(Values, static values => values is null);

    /// <summary>Notes that a field held something other than a number. The first cause of each field is kept.</summary>
    public void NoteUnreadable(int field, string why)
    {
        Unreadable ??= [];
        if (!Unreadable.Exists(known => known.Field == field))
        {
            Unreadable.Add((field, why));
        }
    }

    /// <summary>Takes the values of another reading. False if both have the same field; then nothing changes.</summary>
    public bool TryJoin(Reading other)
    {
        if (Values.Zip(other.Values).Any(static both => both.First is not null && both.Second is not null))
        {
            return false;
        }

        for (var field = 0; field < Values.Length; field++)
        {
            Values[field] ??= other.Values[field];
        }

        Label ??= other.Label;
        other.Unreadable?.ForEach(fault => NoteUnreadable(fault.Field, fault.Why));
        return true;
    }
}
