namespace FlameEdge.Control.Jobs.Requests;

/// <summary>The numbers of signed requests. Each number is accepted once, and only if it is higher than the stored one.</summary>
internal sealed class SeenNumbers
{
    // This is enough, because an operator sends at most a few requests a second, and a broker repeats a message within seconds.
    private const int MaxPerSigner = 1000;
    private readonly SortedDictionary<string, Signer> _signers = new(StringComparer.Ordinal);

    /// <summary>The highest number of each signer; null for none.</summary>
    public IReadOnlyDictionary<string, long>? Highest =>
        _signers.Count == 0
            ? null
            : new SortedDictionary<string, long>(
                _signers.ToDictionary(signer => signer.Key, signer => signer.Value.Highest, StringComparer.Ordinal),
                StringComparer.Ordinal
            );

    /// <summary>Restores the stored numbers.</summary>
    public void Load(IReadOnlyDictionary<string, long> stored)
    {
        foreach (var (name, number) in stored)
        {
            _signers[name] = new(number);
        }
    }

    /// <summary>Accepts a number; false if it was used before, or is too old to check.</summary>
    public bool Take(string signer, long number)
    {
        if (!_signers.TryGetValue(signer, out var known))
        {
            _signers[signer] = known = new(-1);
        }

        return known.Take(number);
    }

    private sealed class Signer(long floor)
    {
        private readonly SortedSet<long> _taken = [];
        private long _floor = floor;

        public long Highest => _taken.Count > 0 ? _taken.Max : _floor;

        public bool Take(long number)
        {
            if (number <= _floor || !_taken.Add(number))
            {
                return false;
            }

            if (_taken.Count > MaxPerSigner)
            {
                _floor = _taken.Min;
                _taken.Remove(_floor);
            }

            return true;
        }
    }
}
