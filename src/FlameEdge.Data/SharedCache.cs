namespace FlameEdge.Data;

/// <summary>A cache that computes each value once, even for concurrent callers. It evicts the least recently used values first.</summary>
/// <remarks>
/// Thread-safe. One caller computes a key's value and the others wait. A failure is not cached, so a repaired file can load.
/// </remarks>
internal sealed class SharedCache(long budgetBytes)
{
    // In an agent the cache takes at most a quarter of the memory.
    private const int AgentShare = 4;

    private readonly Lock _gate = new();
    private readonly Dictionary<string, Entry> _entries = new(StringComparer.Ordinal);
    private readonly Dictionary<string, WeakReference> _held = new(StringComparer.Ordinal);
    private long _clock;
    private long _bytes;

    /// <summary>The memory that the cache may take. Only the value in use may exceed it.</summary>
    public long MostBytes => Math.Min(budgetBytes, (ReadingBudget.Current.LimitBytes / AgentShare) ?? long.MaxValue);

    /// <summary>Returns the value of a key. Computes it with <paramref name="make"/> if it is not cached yet.</summary>
    public T Get<T>(string key, Func<T> make, Func<T, long> sizeBytes)
        where T : class
    {
        var entry = Enter(key, () => make());
        try
        {
            var value = (T)entry.Value.Value;
            Settle(key, entry, sizeBytes(value));
            return value;
        }
        catch
        {
            Leave(key, entry);
            throw;
        }
    }

    /// <summary>Like <see cref="Get"/>, but also finds a value that has left the cache while others still hold it.</summary>
    public T GetShared<T>(string key, Func<T> make, Func<T, long> sizeBytes)
        where T : class
    {
        var value = Get(key, () => Held(key) as T ?? make(), sizeBytes);
        lock (_gate)
        {
            foreach (var gone in _held.Where(static pair => !pair.Value.IsAlive).Select(static pair => pair.Key).ToList())
            {
                _held.Remove(gone);
            }

            _held[key] = new(value);
        }

        return value;
    }

    /// <summary>Removes the finished values that pass a test.</summary>
    public void Drop(Predicate<object> isSpare)
    {
        lock (_gate)
        {
            foreach (
                var (key, entry) in _entries.Where(pair => pair.Value.Value.IsValueCreated && isSpare(pair.Value.Value.Value)).ToList()
            )
            {
                _entries.Remove(key);
                _bytes -= entry.Bytes;
            }
        }
    }

    private object? Held(string key)
    {
        lock (_gate)
        {
            return _held.GetValueOrDefault(key)?.Target;
        }
    }

    private Entry Enter(string key, Func<object> make)
    {
        lock (_gate)
        {
            if (!_entries.TryGetValue(key, out var entry))
            {
                entry = new Entry(new Lazy<object>(make, LazyThreadSafetyMode.ExecutionAndPublication));
                _entries.Add(key, entry);
            }

            entry.LastUsed = ++_clock;
            return entry;
        }
    }

    private void Leave(string key, Entry entry)
    {
        lock (_gate)
        {
            if (_entries.TryGetValue(key, out var current) && ReferenceEquals(current, entry))
            {
                _entries.Remove(key);
                _bytes -= entry.Bytes;
            }
        }
    }

    private void Settle(string key, Entry entry, long bytes)
    {
        var most = MostBytes;
        lock (_gate)
        {
            _bytes += ReferenceEquals(_entries.GetValueOrDefault(key), entry) ? bytes - entry.Bytes : 0;
            entry.Bytes = bytes;
            if (_bytes <= most)
            {
                return;
            }

            foreach (
                var (oldKey, old) in _entries
                    .Where(pair => pair.Key != key && pair.Value.Bytes > 0)
                    .OrderBy(pair => pair.Value.LastUsed)
                    .ToList()
            )
            {
                if (_bytes <= most)
                {
                    return;
                }

                _entries.Remove(oldKey);
                _bytes -= old.Bytes;
            }
        }
    }

    private sealed class Entry(Lazy<object> value)
    {
        public Lazy<object> Value { get; } = value;

        public long Bytes { get; set; }

        public long LastUsed { get; set; }
    }
}
