using FlameEdge.Telemetry;

namespace FlameEdge.Live.Devices.Vibration;

/// <summary>Finds the damaged race of one device. It computes the lines only for windows that may need a name. Not thread-safe.</summary>
/// <param name="memory">The stored state of an earlier run; null for none.</param>
internal sealed class BearingWatch(MonitorRules terms, VibrationRules rules, BearingMemory? memory)
{
    // The lines of a weak fault come and go, so a race holds for this many windows without them.
    private const int HoldsFor = 3;

    private LiveBearing _sent = new();
    private LoudBands? _loud;
    private int _windowsSince;

    /// <summary>What people have entered.</summary>
    public LiveBearing Given { get; private set; } = memory?.Given ?? new();

    /// <summary>The speed and the orders of the last burst.</summary>
    public LiveBearing Used => Given.Or(_sent);

    /// <summary>The race of the last windows; null for none.</summary>
    public RaceLines? Lines { get; private set; }

    /// <summary>The words for <see cref="Lines"/>; empty for none.</summary>
    public string Words => Lines?.Words(terms) ?? string.Empty;

    /// <summary>When it showed a race, and what people called it.</summary>
    public RacePeriods Periods { get; } = new(memory);

    /// <summary>The last burst; null before the first one, and while another device has its place.</summary>
    public KeptBurst? Burst
    {
        get => field?.Owner == this ? field : null;
        private set;
    }

    /// <summary>Takes the samples of a window, before its features.</summary>
    /// <param name="window">[fields][samples]</param>
    public void Take(double[][] window, BurstPlaces places, DateTimeOffset utc)
    {
        Burst ??= places.Take(this, window[0].Length);
        Burst?.Take(window, utc);
        _sent = rules.SentWith(window);
        Lines = Lines is not null && ++_windowsSince <= HoldsFor ? Lines : null;
    }

    /// <summary>Looks for the lines in the last window, if it is suspect.</summary>
    /// <param name="isSuspect">True if the window may belong to an alarm.</param>
    /// <param name="isLearning">True while the checks cannot tell that.</param>
    public void Judge(float[] features, bool isSuspect, bool isLearning)
    {
        _loud = isLearning && Used is { Rpm: not null, Outer: not null } ? _loud ?? new(terms.Values) : null;
        if (_loud?.Take(features) == true || isSuspect)
        {
            Examine();
        }
    }

    /// <summary>Drops a borrowed name or a hint if the lines show another race than the labelled fault had.</summary>
    public NamedClass? Checked(NamedClass? named) =>
        named switch
        {
            { Resemblance.Race: var race } when Contradicts(race) => null,
            { Hint.Race: var race } hinted when Contradicts(race) => hinted with { Hint = null },
            _ => named,
        };

    /// <summary>Takes what people have entered, and examines the last burst with it.</summary>
    public void Give(LiveBearing given)
    {
        Given = given;
        Lines = null;
        Burst?.IsExamined = false;
        Examine();
    }

    /// <summary>The state to restore after a restart; null if there is none.</summary>
    public BearingMemory? Save() =>
        Given == new LiveBearing() && Periods.Shown.Length == 0 ? null : new(Given, Periods.Shown, Periods.Labelled);

    private bool Contradicts(Race labelled)
    {
        if (labelled == Race.None)
        {
            return false;
        }

        Examine();
        return Lines is { } lines && lines.Race != labelled;
    }

    private void Examine()
    {
        if (Burst is not { IsExamined: false } burst)
        {
            return;
        }

        burst.IsExamined = true;
        if (RaceLines.Find(burst.Axes.Select(axis => new EnvelopeSpectrum(axis, rules.RateHz)), Used) is { } lines)
        {
            Periods.Add(lines.Race, burst.Time, continues: lines.Race == Lines?.Race);
            Lines = lines;
            _windowsSince = 0;
        }
    }
}
