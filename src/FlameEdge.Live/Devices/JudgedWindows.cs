using FlameEdge.Live.Detecting;
using FlameEdge.Live.Detecting.Points;

namespace FlameEdge.Live.Devices;

/// <summary>Turns a device's windows into those that its checks see, and lets the <see cref="RiseRule"/> judge the others.</summary>
/// <remarks>Not thread-safe.</remarks>
internal sealed class JudgedWindows
{
    private readonly DetectorSettings _settings;
    private readonly int[] _pointPlaces;
    private readonly OperatingPoints _points;
    private float[] _at = [];

    /// <param name="memory">The stored state of the device's checks; null for none.</param>
    /// <param name="last">The last window of an earlier run; empty for none.</param>
    public JudgedWindows(MonitorRules terms, UsualMemory? memory, float[] last, TimeSpan now)
    {
        _settings = terms.Detector;
        _pointPlaces = [.. terms.OperatingPoint.Select(field => terms.Form.Values.IndexOf($"{field} mean"))];
        Values = new(terms, memory);
        var stored = memory?.Points?.For(terms.OperatingPoint, Values.Names);
        _points = new(terms.OperatingPoint, Values.Names, stored);
        Rise = new(_settings, _points, stored, now);
        Note(last);
        Rise.Review(Narrow, _at);
    }

    /// <summary>The values that are judged.</summary>
    public JudgedValues Values { get; }

    /// <summary>Judges where the checks cannot.</summary>
    public RiseRule Rise { get; }

    /// <summary>The last window as the device sent it.</summary>
    public float[] Whole { get; private set; } = [];

    /// <summary>Its judged values, not converted.</summary>
    public float[] Narrow { get; private set; } = [];

    /// <summary>Its operating point; empty if no fields set one.</summary>
    public float[] Point => _at;

    /// <summary>True if the checks see the last window.</summary>
    public bool IsChecked => _points.IsChecked(_at);

    /// <summary>True if the machine stands still in the last window.</summary>
    public bool IsStanding => _points.IsStanding(_at);

    /// <summary>True once the rule can raise an alarm.</summary>
    public bool IsReady { get; private set; }

    /// <summary>Converts a number that the checks know back to the operating point of the last window.</summary>
    public Func<int, double, double> Back => _points.FromHome(_at);

    /// <summary>False if the checks see each window as it is.</summary>
    public bool Converts => _pointPlaces.Length > 0 || Values.Narrows;

    /// <summary>A window as the checks see it.</summary>
    public float[] Of(float[] window) => _points.ToHome(Values.Narrow(window), PointOf(window));

    /// <summary>Takes the device's next window, and returns it as the checks see it.</summary>
    /// <param name="step">The usual time between windows.</param>
    /// <param name="age">How long the device has been watched.</param>
    /// <param name="checks">The modes of the checks.</param>
    /// <param name="hasAlarm">True if the device has an alarm, also one that rests.</param>
    public float[] Take(float[] window, TimeSpan step, TimeSpan age, UsualBehaviour checks, bool hasAlarm)
    {
        Note(window);
        if (_at.Length == 0)
        {
            return Narrow;
        }

        IsReady = Rise.IsReady(age);
        Rise.Take(Narrow, _at, mayBegin: IsReady && (hasAlarm || !IsChecked || checks.Limit is null));
        var judged = _points.ToHome(Narrow, _at);
        var isUsual = IsChecked && checks.Limit is not null ? !checks.IsBeyond(judged) : !(IsReady && Rise.HasRisen);
        if (isUsual && !hasAlarm && _at.SequenceEqual(ToldBy(window)))
        {
            _points.Learn(Narrow, _at, step / _settings.Hour);
        }

        return judged;
    }

    /// <summary>Learns windows that a person has called usual.</summary>
    public void Accept(IEnumerable<float[]> windows, TimeSpan step) =>
        _points.Accept(windows.Select(window => (Values.Narrow(window), PointOf(window))), step / _settings.Hour);

    /// <summary>True at the operating point that the machine has shown most.</summary>
    public bool IsCommonest(float[] window) => _points.IsCommonest(PointOf(window));

    /// <inheritdoc cref="RiseRule.Finds"/>
    public bool HasRisen(float[] window) => Rise.Finds(Values.Narrow(window), PointOf(window));

    /// <inheritdoc cref="OperatingPoints.IsLike"/>
    public bool IsLike(float[] fault, float[] window) => _points.IsLike(PointOf(fault), PointOf(window));

    /// <summary>The modes of the checks at each known operating point, with a range for each value of a window.</summary>
    public OperatingMode[] Shown(OperatingMode[] modes) =>
        [
            .. from at in _points.Known.DefaultIfEmpty([])
            let back = _points.FromHome(at)
            from mode in modes
            select mode with
            {
                Lows = Values.Widen([.. mode.Lows.Select((low, value) => (float)back(value, low))]),
                Highs = Values.Widen([.. mode.Highs.Select((high, value) => (float)back(value, high))]),
                Steps = Values.Some is null ? mode.Steps : null,
            },
        ];

    private void Note(float[] window)
    {
        Whole = window;
        Narrow = Values.Narrow(window);
        _at = PointOf(window);
    }

    private float[] PointOf(float[] window) => _pointPlaces.Length == 0 ? [] : _points.PointOf(Values.Narrow(window), ToldBy(window));

    private float[] ToldBy(float[] window)
    {
        var at = new float[_pointPlaces.Length];
        for (var field = 0; field < at.Length; field++)
        {
            at[field] = _pointPlaces[field] < window.Length ? window[_pointPlaces[field]] : float.NaN;
        }

        return at;
    }
}
