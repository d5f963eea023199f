using FlameEdge.Telemetry;

namespace FlameEdge.Live.Devices;

/// <summary>The single alarm of a device. In order of priority, it reports silence, a class, unusual behaviour or a test.</summary>
/// <param name="shown">The device's name in messages.</param>
internal sealed class DeviceAlarm(MonitorRules terms, string shown, SilenceWatch silence, ClassWatch classes, UsualWatch usual)
{
    // An additional check publishes the alarm again only if the last message is at least this old.
    private static readonly TimeSpan s_postsApart = TimeSpan.FromHours(1);

    // The alarm for unusual behaviour that a silence has interrupted.
    private LiveAlarm? _interrupted;
    private DateTimeOffset? _judged;
    private TimeSpan? _testUntil;
    private Blindness? _blindness;

    /// <summary>The alarm; null for none.</summary>
    public LiveAlarm? Present { get; private set; }

    /// <summary>The class that raised the alarm; null if the alarm has another cause.</summary>
    public string? Class { get; private set; }

    /// <summary>The period of the last alarm that people can judge. It remains after the alarm has ended.</summary>
    public AlarmPeriod? Period { get; private set; }

    /// <summary>True for an alarm for a class or for unusual behaviour. People can judge such alarms.</summary>
    public bool IsForBehaviour => Present?.Kind is "class" or "unusual";

    /// <summary>True if people have judged what led to the alarm.</summary>
    public bool IsJudged => Present is not null && _judged == Present.Time;

    /// <summary>The alarm in words, without the device's name; empty for none.</summary>
    public string Text => Present is null ? string.Empty : Present.Text[(shown.Length + 2)..];

    private bool ShowsCause => Present?.Kind == "class" ? classes.Class == Class : Present?.Kind == "unusual" && usual.OfLimit > 1;

    /// <summary>Restores the alarm of an earlier run.</summary>
    public void Restore(DeviceMemory memory, DateTimeOffset utc)
    {
        Present = memory.Alarm is { Kind: not "test" } alarm ? alarm : null;
        Class = Present?.Kind == "class" ? memory.AlarmClass : null;
        _blindness = silence.Cause;
        _judged = memory.IsJudged ? Present?.Time : null;
        Period = AlarmPeriod.Of(Present, Class, terms.RaiseAfter, utc);
        BeginPeriod(memory.AlarmFrom);
    }

    /// <summary>Moves the start of the period to the first window of the cause. Null changes nothing.</summary>
    public void BeginPeriod(DateTimeOffset? from) => Period = Period is null ? null : Period with { From = from ?? Period.From };

    /// <summary>Raises an alarm for a moment, to show that alarms arrive.</summary>
    public void Test(TimeSpan now) => _testUntil = now + terms.RaiseAfter;

    /// <summary>Clears the alarm for a pause.</summary>
    public void Hold() => Present = null;

    /// <summary>Extends the period if the newest window shows the cause.</summary>
    public void NoteWindow(DateTimeOffset utc)
    {
        if (Period is not null && ShowsCause)
        {
            Period = Period with { To = utc };
        }
    }

    /// <summary>Applies an answer. An answer that names another class corrects an alarm for a class.</summary>
    /// <returns>True if the answer is about the present alarm.</returns>
    public bool Judge(GivenAnswer answer)
    {
        if ((_interrupted ?? Present) is not { } alarm || alarm.Time > answer.To)
        {
            return false;
        }

        _judged = alarm.Time;
        if (alarm.Kind == "class" && answer.IsUsual != false && answer.Class != Class)
        {
            classes.Correct();
        }

        return alarm.Kind is "class" or "unusual";
    }

    /// <summary>The class of the last alarm, if an answer is about that time and is the first to contradict it; otherwise null.</summary>
    public string? Contradict(GivenAnswer answer)
    {
        var isOther = answer.IsUsual == true || (answer.Class is not null && answer.Class != Period?.Class);
        if (!isOther || Period is not { Class: { } name } || !Period.Overlaps(answer))
        {
            return null;
        }

        Period = Period with { Class = null };
        return name;
    }

    /// <summary>Raises, changes or ends the alarm.</summary>
    /// <param name="now">The monitor's clock.</param>
    /// <param name="seen">The clock of <see cref="DeviceClock.Seen"/>.</param>
    public void Update(TimeSpan now, TimeSpan seen, DateTimeOffset utc)
    {
        var named = classes.Alarmed;
        var kind =
            silence.IsOn ? "silent"
            : named is not null ? "class"
            : usual.IsOn ? "unusual"
            : _testUntil > now ? "test"
            : null;
        if (kind == "class" || !(usual.IsOn || usual.IsSuspended))
        {
            _interrupted = null;
        }

        if (kind == Present?.Kind && (kind != "class" || named == Class))
        {
            Confirm(seen);
            NameCause(now);
            PostAnew(seen, utc);
        }
        else if (kind == "unusual" && _interrupted is { } same)
        {
            Present = same;
            _interrupted = null;
        }
        else
        {
            if (usual.IsSuspended && Present?.Kind == "unusual")
            {
                _interrupted = Present;
            }

            Raise(kind, now, seen, utc);
        }
    }

    private void Raise(string? kind, TimeSpan now, TimeSpan seen, DateTimeOffset utc)
    {
        var named = classes.Alarmed;
        var because = kind switch
        {
            "class" or "unusual" => usual.Reasons(),
            "test" => usual.Limits(),
            _ => [],
        };
        var (text, severity) = kind switch
        {
            "silent" => (silence.Words(now), AlarmWords.Major),
            // The kind is "class" only if a class is named.
            "class" => AlarmWords.Class(named!, classes.Lasted(seen), classes.ResemblanceOf(named!)),
            "unusual" => AlarmWords.Unusual(usual.Lasted(seen), because, classes.Named?.Hint),
            _ => ("test alarm", AlarmWords.Warning),
        };
        var ready = kind == "test" ? usual.ReadyChecks : null;
        Class = kind == "class" ? named : null;
        Present = kind is null ? null : new($"{shown}: {text}", severity, utc, kind, because) { Checks = ready };
        _blindness = silence.Cause;
        Period = AlarmPeriod.Of(Present, Class, terms.RaiseAfter, utc) ?? Period;
    }

    // Another check has gone on and may show another fault. The alarm keeps its identity.
    private void PostAnew(TimeSpan seen, DateTimeOffset utc)
    {
        if (Present is { Kind: "unusual" } last && usual.Begun.Bits != 0 && (utc - (last.Renewed ?? last.Time)).Duration() >= s_postsApart)
        {
            var because = usual.Reasons();
            var (text, _) = AlarmWords.Unusual(usual.Lasted(seen), because, classes.Named?.Hint);
            Present = last with { Text = $"{shown}: {text}", Renewed = utc, Because = because };
        }
    }

    // The missing data have changed, for example a device is back but its probe is not. The alarm keeps its identity.
    private void NameCause(TimeSpan now)
    {
        if (Present?.Kind == "silent" && silence.Cause is { } cause && cause != _blindness)
        {
            _blindness = cause;
            Present = Present with { Text = $"{shown}: {silence.Words(now)}" };
        }
    }

    // A label has confirmed a borrowed class. The alarm keeps its identity.
    private void Confirm(TimeSpan seen)
    {
        if (
            Present is { Kind: "class", Severity: AlarmWords.Warning }
            && classes.Class is { } name
            && name == Class
            && classes.Named is not null
            && classes.ResemblanceOf(name) is null
        )
        {
            var (text, severity) = AlarmWords.Class(name, classes.Lasted(seen), null);
            Present = Present with { Text = $"{shown}: {text}", Severity = severity };
        }
    }
}
