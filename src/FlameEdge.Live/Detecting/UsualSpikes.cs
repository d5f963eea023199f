using FlameEdge.Live.Detecting.Daily;

namespace FlameEdge.Live.Detecting;

/// <summary>Hides the single, huge windows of values that have had them from the start. The checks would learn them, and go blind.</summary>
/// <remarks>A third such window in a row is not hidden, so a lasting fault is found. Spikes that begin later raise alarms.</remarks>
/// <param name="count">The number of values.</param>
internal sealed class UsualSpikes(int count, DetectorSettings settings)
{
    /// <summary>A spike has at most this many windows.</summary>
    public const int LongestSpike = 2;

    // A spike is this many times as large as all other numbers of its value.
    private const double TimesSize = 4;

    // A value whose numbers differ by more than this factor counts events, or is switched on and off. Its spikes are its signal.
    private const double Steady = 10;

    // A value has spikes from the start if two in its first days differ by less than this part. The first day learns none at all.
    private const int FirstDays = 5;
    private const double Alike = 0.05;

    // The size of a value is not known before it has had this many windows.
    private const int FewestWindows = 3;

    private readonly float[] _sizes = new float[count];
    private readonly float[] _least = Row.Unknown<float>(count);
    private readonly int[] _runs = new int[count];
    private readonly float[] _lastSpikes = new float[count];
    private readonly bool[] _hasSpikes = new bool[count];
    private readonly float[] _window = new float[count];
    private int _windows;

    /// <summary>False if <see cref="Without"/> changes no window.</summary>
    public bool HasSeenAny => Array.Exists(_lastSpikes, static spike => spike != 0);

    /// <summary>The window with NaN for its usual spikes. It is valid until the next call.</summary>
    /// <param name="age">How long the device has been watched.</param>
    public ReadOnlySpan<float> Take(ReadOnlySpan<float> window, TimeSpan age)
    {
        var isYoung = age < settings.Day * FirstDays;
        if (window.Length != count || (!isYoung && !_hasSpikes.AsSpan().Contains(true)))
        {
            return window;
        }

        _windows = Math.Min(_windows + 1, FewestWindows + 1);
        for (var value = 0; value < count; value++)
        {
            var isHuge = _windows > FewestWindows && IsHuge(value, window[value]);
            if (isHuge && isYoung && _runs[value] == 0)
            {
                _hasSpikes[value] |= Math.Abs((window[value] / _lastSpikes[value]) - 1) < Alike;
                _lastSpikes[value] = window[value];
            }

            _runs[value] = isHuge && _runs[value] < LongestSpike ? _runs[value] + 1 : 0;
            if (_runs[value] == 0)
            {
                _sizes[value] = float.MaxNumber(_sizes[value], Math.Abs(window[value]));
                _least[value] = float.MinNumber(_least[value], Math.Abs(window[value]));
            }

            _window[value] = _runs[value] > 0 && (_hasSpikes[value] || age < settings.Day) ? float.NaN : window[value];
        }

        return _window;
    }

    /// <summary>A window of the history without its usual spikes.</summary>
    public float[] Without(float[] window)
    {
        var without = window;
        for (var value = 0; value < Math.Min(count, window.Length); value++)
        {
            if (_lastSpikes[value] != 0 && IsHuge(value, window[value]))
            {
                without = without == window ? [.. window] : without;
                without[value] = float.NaN;
            }
        }

        return without;
    }

    /// <inheritdoc cref="PastHours.Walk"/>
    public void Walk(StateWalk state)
    {
        state.Number(ref _windows);
        state.OfValues<float>(_sizes);
        state.OfValues<float>(_least);
        state.OfValues<float>(_lastSpikes);
        state.OfValues<bool>(_hasSpikes);
    }

    private bool IsHuge(int value, float number) => _sizes[value] < Steady * _least[value] && Math.Abs(number) > TimesSize * _sizes[value];
}
