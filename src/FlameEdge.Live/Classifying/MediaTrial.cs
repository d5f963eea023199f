using FlameEdge.Diagnostics;
using FlameEdge.Telemetry.Media;

namespace FlameEdge.Live.Classifying;

/// <summary>
/// Shows a model on trial some pictures or clips as they arrive, because they are not stored. It keeps only their classes. Thread-safe.
/// </summary>
/// <param name="hash">The SHA-256 of the model's file.</param>
/// <param name="tried">The model. It is disposed with this object.</param>
internal sealed class MediaTrial(string hash, IWindowClassifier tried, TimeProvider time) : IDisposable
{
    private const int MaxWindows = 2000;

    // A second network must not slow the monitor down.
    private static readonly TimeSpan s_pause = TimeSpan.FromMinutes(1);
    private readonly Lock _gate = new();
    private readonly Queue<TrialWindow> _windows = [];
    private long? _takenAt;
    private bool _isDisposed;

    public string Hash => hash;

    /// <summary>The messages that both models have seen.</summary>
    public IReadOnlyList<TrialWindow> Windows
    {
        get
        {
            lock (_gate)
            {
                return [.. _windows];
            }
        }
    }

    /// <summary>Classifies a message, unless the last one was less than a minute ago.</summary>
    /// <param name="old">The class that the current model has given it.</param>
    /// <param name="isUsual">True if it had no alarm.</param>
    public void Take(MediaMessage media, string old, bool isUsual)
    {
        lock (_gate)
        {
            if (_isDisposed || (_takenAt is { } last && time.GetElapsedTime(last) < s_pause))
            {
                return;
            }

            _takenAt = time.GetTimestamp();
            _windows.Enqueue(new([]) { Classes = (old, ClassOf(media)), IsUsual = isUsual });
            if (_windows.Count > MaxWindows)
            {
                _windows.Dequeue();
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
