using FlameEdge.Diagnostics;
using FlameEdge.Telemetry;
using FlameEdge.Telemetry.Media;

namespace FlameEdge.Live.Classifying;

/// <summary>
/// Shows a model on trial some pictures or clips as they arrive, because they are not stored. It keeps only their classes. Thread-safe.
/// </summary>
/// <param name="hash">The SHA-256 of the model's file.</param>
/// <param name="tried">The model. It is disposed with this object.</param>
internal sealed class MediaTrial(string hash, IWindowClassifier tried, TimeProvider time) : IDisposable
{
    private const int MaxMessages = 5000;

    // A second network must not slow the monitor down.
    private static readonly TimeSpan s_pause = TimeSpan.FromMinutes(1);
    private readonly Lock _gate = new();
    private readonly Queue<(string Level, HistoryRow Row, string Old, string? New)> _seen = [];
    private readonly Dictionary<string, long> _takenAt = new(StringComparer.Ordinal);
    private bool _isDisposed;

    public string Hash => hash;

    /// <summary>The messages of a device that both models have seen, oldest first.</summary>
    public List<(HistoryRow Row, string Old, string? New)> Of(string level)
    {
        lock (_gate)
        {
            return [.. _seen.Where(one => one.Level == level).Select(static one => (one.Row, one.Old, one.New))];
        }
    }

    /// <summary>Classifies a message, unless one of the same class came less than a minute ago. So rare defects are not missed.</summary>
    /// <param name="level">The device as a topic level.</param>
    /// <param name="row">The message's row in the history.</param>
    /// <param name="old">The class that the current model has given it.</param>
    public void Take(string level, HistoryRow row, MediaMessage media, string old)
    {
        lock (_gate)
        {
            if (_isDisposed || (_takenAt.TryGetValue(old, out var last) && time.GetElapsedTime(last) < s_pause))
            {
                return;
            }

            _takenAt[old] = time.GetTimestamp();
            _seen.Enqueue((level, new(row.Time, [], row.IsUnusual), old, ClassOf(media)));
            if (_seen.Count > MaxMessages)
            {
                _seen.Dequeue();
            }
        }
    }

    public void Dispose()
    {
        lock (_gate)
        {
            _isDisposed = true;
            tried.Dispose();
        }
    }

    private string? ClassOf(MediaMessage media)
    {
        try
        {
            var answer = tried is IMediaClassifier whole ? whole.Classify(media) : tried.Classify(media.Summary);
            return answer is { } found && double.IsFinite(found.Confidence) ? found.Class : null;
        }
        catch (ModelMismatchException)
        {
            return null;
        }
    }
}
