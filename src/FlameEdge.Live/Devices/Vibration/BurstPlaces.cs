namespace FlameEdge.Live.Devices.Vibration;

/// <summary>The memory for the last bursts of a dataset's devices. If it is full, they take turns. Not thread-safe.</summary>
/// <param name="fields">The dataset's fields.</param>
internal sealed class BurstPlaces(int fields)
{
    // This holds 3 × 8192 samples of 32 devices.
    private const int MaxBytes = 3 << 20;

    // Two sensors with three axes each.
    private const int MaxAxes = 6;

    private readonly Queue<KeptBurst> _places = [];
    private readonly int _axes = Math.Min(fields, MaxAxes);

    /// <summary>A place for a device that has none: a new one, or the oldest one of a burst that was not suspect.</summary>
    /// <param name="samples">The length of the dataset's windows.</param>
    public KeptBurst Take(object owner, int samples)
    {
        var isFull = (_places.Count + 1L) * _axes * samples * sizeof(float) > MaxBytes;
        for (var tried = 0; isFull && tried < _places.Count && _places.Peek().IsExamined; tried++)
        {
            // People will look at the devices that have an alarm.
            _places.Enqueue(_places.Dequeue());
        }

        var place = isFull ? _places.Dequeue() : new(_axes, samples);
        place.Owner = owner;
        _places.Enqueue(place);
        return place;
    }
}
