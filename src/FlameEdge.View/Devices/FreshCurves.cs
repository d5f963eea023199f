using FlameEdge.Live;

namespace FlameEdge.View.Devices;

/// <summary>The curves of the last seconds. All pages share them, so agents are asked at a limited pace. Thread-safe.</summary>
/// <param name="time">The clock.</param>
internal sealed class FreshCurves(TimeProvider time)
{
    /// <summary>Curves that agents are asked for within <see cref="Fresh"/>. A large screen shows fifty rows.</summary>
    public const int Most = 100;

    /// <summary>How long a curve serves all pages.</summary>
    public static readonly TimeSpan Fresh = TimeSpan.FromSeconds(10);

    private readonly Lock _gate = new();
    private readonly List<Curve> _curves = [];

    /// <summary>A device's curve, which its first reader starts to read; null if too many are fresh.</summary>
    /// <param name="id">The device's row.</param>
    /// <param name="state">Its state. A new alarm or question needs a new curve, which shows the cause.</param>
    /// <param name="readAsync">Asks its agent.</param>
    public Lazy<Task<HistoryReply>>? Find(string id, LiveState state, Func<Task<HistoryReply>> readAsync)
    {
        lock (_gate)
        {
            _curves.RemoveAll(curve => time.GetElapsedTime(curve.Asked) >= Fresh);
            var known = _curves.FindLast(curve => curve.Id == id);
            if (_curves.Count >= Most || (known?.State.Alarm == state.Alarm && known.State.Question == state.Question))
            {
                return known?.Reply;
            }

            _curves.Add(new(id, state, time.GetTimestamp(), new(readAsync)));
            return _curves[^1].Reply;
        }
    }

    private sealed record Curve(string Id, LiveState State, long Asked, Lazy<Task<HistoryReply>> Reply);
}
