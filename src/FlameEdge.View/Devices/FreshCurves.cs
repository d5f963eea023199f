using FlameEdge.Live;

namespace FlameEdge.View.Devices;

/// <summary>Caches curves for a few seconds. All pages share the cache, which limits the rate of requests to agents. Thread-safe.</summary>
internal sealed class FreshCurves(TimeProvider time)
{
    /// <summary>The maximum number of curves requested from agents within <see cref="Fresh"/>. A large screen shows fifty rows.</summary>
    public const int MaxCurves = 100;

    /// <summary>How long a curve stays in the cache.</summary>
    public static readonly TimeSpan Fresh = TimeSpan.FromSeconds(10);

    private readonly Lock _gate = new();
    private readonly List<Curve> _curves = [];

    /// <summary>Returns a device's curve, which is fetched on first use. Returns null if the cache is full and lacks this curve.</summary>
    /// <param name="id">The id of the device's row.</param>
    /// <param name="state">The device's state. A new alarm or question needs a new curve, which shows the cause.</param>
    /// <param name="readAsync">Fetches the curve from the agent.</param>
    public Lazy<Task<HistoryReply>>? Find(string id, LiveState state, Func<Task<HistoryReply>> readAsync)
    {
        lock (_gate)
        {
            _curves.RemoveAll(curve => time.GetElapsedTime(curve.Asked) >= Fresh);
            var known = _curves.FindLast(curve => curve.Id == id);
            if (_curves.Count >= MaxCurves || (known?.State.Alarm == state.Alarm && known.State.Question == state.Question))
            {
                return known?.Reply;
            }

            _curves.Add(new(id, state, time.GetTimestamp(), new(readAsync)));
            return _curves[^1].Reply;
        }
    }

    private sealed record Curve(string Id, LiveState State, long Asked, Lazy<Task<HistoryReply>> Reply);
}
