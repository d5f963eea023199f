using System.Diagnostics.CodeAnalysis;

namespace FlameEdge.Live.Devices;

/// <summary>Holds requests that need the disk until the monitor's next turn. Thread-safe.</summary>
/// <typeparam name="T">The type of request.</typeparam>
/// <param name="most">The capacity. Further requests are rejected.</param>
internal sealed class RequestQueue<T>(int most)
{
    private readonly Lock _gate = new();
    private readonly Queue<T> _waiting = new();

    /// <summary>True if a request is waiting.</summary>
    public bool HasMore
    {
        get
        {
            lock (_gate)
            {
                return _waiting.Count > 0;
            }
        }
    }

    /// <summary>Adds all requests or none. Returns false if there is no room.</summary>
    public bool TryAdd(params IReadOnlyCollection<T> requests)
    {
        lock (_gate)
        {
            if (_waiting.Count + requests.Count > most)
            {
                return false;
            }

            foreach (var request in requests)
            {
                _waiting.Enqueue(request);
            }

            return true;
        }
    }

    /// <summary>Adds a request unless an equal one is waiting. Returns false if there is no room.</summary>
    public bool TryAddOnce(T request)
    {
        lock (_gate)
        {
            return _waiting.Contains(request) || TryAdd(request);
        }
    }

    /// <summary>Returns the oldest request without removing it. Returns false if none is waiting.</summary>
    public bool TryPeek([MaybeNullWhen(false)] out T request)
    {
        lock (_gate)
        {
            return _waiting.TryPeek(out request);
        }
    }

    /// <summary>Removes the oldest request. Returns false if none is waiting.</summary>
    public bool TryTake([MaybeNullWhen(false)] out T request)
    {
        lock (_gate)
        {
            return _waiting.TryDequeue(out request);
        }
    }
}
