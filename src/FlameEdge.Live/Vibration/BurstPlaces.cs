namespace FlameEdge.Live.Vibration;

/// <summary>The memory for the last bursts of a dataset's devices. If it is full, they take turns. Not thread-safe.</summary>
/// <param name="fields">The dataset's fields.</param>
internal sealed class BurstPlaces(int fields)
{
    // This holds 3 × 8192 samples of 128 devices.
    private const int MaxBytes = 12 << 20;

    // Two sensors with three axes each.
    private const int MaxAxes = 6;

    private readonly Queue<KeptBurst> _places = [];
    private readonly int _axes = Math.Min(fields, MaxAxes);

    /// <summary>A place for a device that has none: a new one, or the one that was given out first.</summary>
    /// <param name="samples">The length of the dataset's windows.</param>
    public KeptBurst Take(object owner, int samples)
    {
        var isFull = (_places.Count + 1L) * _axes * samples * sizeof(float) > MaxBytes;
        var place = isFull ? _places.Dequeue() : new(_axes, samples);
        place.Owner = owner;
        _places.Enqueue(place);
        return place;
    }
}
