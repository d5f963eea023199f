using FlameEdge.Models.Telemetry;

namespace FlameEdge.Telemetry.Payloads;

/// <summary>Joins the parts of each device's burst into one reading that fills one window. Not thread-safe.</summary>
/// <param name="keys">The dataset's <c>burst</c>.</param>
/// <param name="samples">The length of a window.</param>
/// <param name="packings">How each field is packed: [fields], null for a field of numbers.</param>
internal sealed class BurstJoiner(TelemetryBurst keys, int samples, SampleBytes?[] packings)
{
    /// <summary>The most memory that the incomplete bursts of a dataset hold.</summary>
    public const int MaxBytes = 32 << 20;

    private readonly Dictionary<string, OpenBurst> _open = new(StringComparer.Ordinal);
    private readonly double _pause = BurstKeys.PauseOf(keys);
    private double _now;
    private double _expiredAt = double.NegativeInfinity;

    /// <summary>The memory that incomplete bursts hold.</summary>
    public long Bytes { get; private set; }

    /// <summary>The last part of the present message that has completed no burst; null for none.</summary>
    public (string Device, Reading Part)? Taken { get; private set; }

    /// <summary>The bursts that were dropped since <see cref="Begin"/>, and why the first one was.</summary>
    public (long Count, string? Why) Lost { get; private set; }

    /// <summary>Starts the next message, and drops the bursts whose next part is overdue.</summary>
    /// <param name="now">The arrival time in seconds.</param>
    public void Begin(double now)
    {
        (_now, Taken, Lost) = (now, null, default);
        if (Math.Abs(now - _expiredAt) < BurstKeys.UsualPauseSeconds)
        {
            return;
        }

        _expiredAt = now;
        foreach (var (device, open) in _open)
        {
            if (IsOverdue(open))
            {
                Remove(device, open);
            }
        }
    }

    /// <summary>Takes a part. Returns the burst that it completes, or null.</summary>
    /// <param name="faults">Receives the fault of a part that lacks its number, count or id.</param>
    public Reading? Add(string device, string topic, Reading part, PayloadFaults faults)
    {
        if (PlaceOf(topic, part, faults) is not { } place)
        {
            return null;
        }

        if (_open.TryGetValue(device, out var open) && (IsOverdue(open) || !Continues(open, place)))
        {
            Remove(device, open);
            open = null;
        }

        Bytes -= open?.Bytes ?? 0;
        open ??= _open[device] = new(place, packings);
        var whole = open.IsClosed ? null : AddTo(open, device, place.Number ?? open.Parts, part);
        Bytes += open.Bytes;

        // Without numbers, nothing tells a further part from the first one of the next burst.
        if (open.IsClosed && (!keys.IsNumbered || Bytes > MaxBytes))
        {
            Remove(device, open);
        }

        Taken = whole is null ? (device, part) : Taken;
        return whole;
    }

    private Reading? AddTo(OpenBurst open, string device, int number, Reading part)
    {
        open.Add(number, part, _now);
        var isWhole = IsWhole(open);
        if (isWhole && open.Samples >= samples)
        {
            var whole = open.Joined(samples, keys.CountsDown);
            open.Close();
            return whole;
        }

        var why =
            isWhole ? $"has {open.Samples} samples, but a window has {samples}; set 'window.samples' to the length of a burst"
            : Bytes + open.Bytes > MaxBytes ? $"does not fit into the {MaxBytes >> 20} MB for incomplete bursts; let sensors send in turn"
            : null;
        if (why is not null)
        {
            Lose(device, why);
            open.Close();
        }

        return null;
    }

    private bool IsWhole(OpenBurst open) =>
        open.IsGapless
        && open.Lowest <= (keys.CountsDown ? 0 : 1)
        && (open.Count is { } count ? open.Parts == count : open.Samples >= samples);

    private bool IsOverdue(OpenBurst open) => _now - open.LastArrival > _pause;

    private bool Continues(OpenBurst open, PartPlace place)
    {
        if (place.Id != open.Id || place.Count != open.Count)
        {
            return false;
        }

        // Without an id, only the order shows where the next burst begins. A broker may repeat the last part.
        var ahead = (keys.CountsDown ? open.LastNumber - place.Number : place.Number - open.LastNumber) ?? 1;
        return place.Id is not null || ahead > 0 || (ahead == 0 && !open.IsClosed);
    }

    private void Remove(string device, OpenBurst open)
    {
        if (!open.IsClosed)
        {
            Lose(
                device,
                $"has ended after {open.Parts} parts with {open.Samples} of {samples} samples; "
                    + "check the sensor's connection, 'window.samples' and 'burst.pauseSeconds'"
            );
        }

        _open.Remove(device);
        Bytes -= open.Bytes;
    }

    private void Lose(string device, string why) =>
        Lost = (Lost.Count + 1, Lost.Why ?? $"a burst{(device.Length == 0 ? string.Empty : $" of {ReceivedText.Quote(device)}")} {why}");

    private PartPlace? PlaceOf(string topic, Reading part, PayloadFaults faults)
    {
        var levels = keys is { PartLevel: null, IdLevel: null } ? [] : topic.Split('/');
        var id = keys.IdLevel is { } idLevel ? levels.ElementAtOrDefault(idLevel) : part.Place?.Id;
        var place = new PartPlace(
            keys.PartLevel is { } level ? PartPlace.NumberOf(levels.ElementAtOrDefault(level)) : part.Place?.Number,
            part.Place?.Count,
            id is null ? null : ReceivedText.Key(id)
        );
        var lacking =
            keys.IsNumbered && place.Number is null ? "its number"
            : keys.Parts is not null && place.Count is null or 0 ? "the count of parts"
            : keys is not { Id: null, IdLevel: null } && place.Id is null ? "the id of its burst"
            : null;
        if (lacking is null)
        {
            return place;
        }

        faults.Add(string.Empty, () => $"a part of a burst lacks {lacking}; check the dataset's key 'burst'");
        return null;
    }
}
