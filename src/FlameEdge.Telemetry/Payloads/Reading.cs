namespace FlameEdge.Telemetry.Payloads;

/// <summary>
/// The values of one device at one time, from a message in any format. <see cref="SampleMaker"/> turns them into samples.
/// </summary>
internal sealed class Reading(int fieldCount)
{
    /// <summary>[fields][samples]; null for a field that is not in the message, NaN for a value that is missing or unreadable.</summary>
    public double[]?[] Values { get; } = new double[fieldCount][];

    /// <summary>[fields]: the bytes of samples that are not unpacked yet; null if no field has any.</summary>
    public byte[]?[]? Packed { get; private set; }

    /// <summary>What the message says about its place in a burst; null for nothing.</summary>
    public PartPlace? Place { get; set; }

    /// <summary>The device's full name; null if the topic identifies the device.</summary>
    public string? Device { get; set; }

    /// <summary>The time of the first sample; null for none.</summary>
    public ReadingTime? Time { get; set; }

    /// <summary>The text of the label's field; null for none.</summary>
    public string? Label { get; set; }

    /// <summary>The fields that held something other than a number, each with an explanation and a remedy; null for none.</summary>
    public List<(int Field, string Why)>? Unreadable { get; private set; }

    /// <summary>True if its sender has marked a value as bad.</summary>
    public bool HasBadMark { get; set; }

    /// <summary>True if the reading has none of the fields.</summary>
    public bool IsEmpty => Values[0] is null && Array.TrueForAll(Values, static values => values is null);

    /// <summary>Gives a field the bytes of its samples. It is missing until they are unpacked.</summary>
    public void Pack(int field, byte[] bytes)
    {
        (Packed ??= new byte[fieldCount][])[field] = bytes;
        Values[field] = [double.NaN];
    }

    /// <summary>Notes that a field held something other than a number. The first cause of each field is kept.</summary>
    public void NoteUnreadable(int field, string why)
    {
        Unreadable ??= [];
        if (!Unreadable.Exists(known => known.Field == field))
        {
            Unreadable.Add((field, why));
        }
    }

    /// <summary>Merges the values of another reading. Returns false and changes nothing if both have the same field.</summary>
    public bool TryJoin(Reading other)
    {
        if (Values.Zip(other.Values).Any(static both => both.First is not null && both.Second is not null))
        {
            return false;
        }

        for (var field = 0; field < Values.Length; field++)
        {
            Values[field] ??= other.Values[field];
            if (other.Packed?[field] is { } bytes)
            {
                Pack(field, bytes);
            }
        }

        TakeNotesOf(other);
        return true;
    }

    /// <summary>Takes the label, the bad mark and the unreadable fields of another reading.</summary>
    public void TakeNotesOf(Reading other)
    {
        Label ??= other.Label;
        HasBadMark |= other.HasBadMark;
        other.Unreadable?.ForEach(fault => NoteUnreadable(fault.Field, fault.Why));
    }
}
