using FlameEdge.Live.Detecting;
using FlameEdge.Live.Questions;
using FlameEdge.Telemetry;

namespace FlameEdge.Live.Devices;

/// <summary>Tracks the class that a model predicts for a device, and which faults have lasted long enough to raise an alarm.</summary>
internal sealed class ClassWatch
{
    // On a slow sensor one window lasts longer than raiseAfter, and a borrowed specialist sometimes misclassifies a healthy window.
    private const int FewestUnconfirmed = 3;

    // Of faults that take turns, an alarm names those with at least this share of the windows of the commonest one.
    private const double NamedShare = 1.0 / 3;

    // After a partial correction, a neighbour's next specialist comes within this time. It is below the default of clearAfter.
    private static readonly TimeSpan s_replacedWithin = TimeSpan.FromSeconds(20);

    // A live site learns a fault's new name within this time. If not, nothing checks that fault any more.
    private static readonly TimeSpan s_learnedWithin = TimeSpan.FromMinutes(10);

    private readonly MonitorRules _terms;
    private readonly List<ShownClass> _faults = [];
    private ModelInUse? _model;
    private int _faultsInRow;
    private TimeSpan? _faultsSince;

    /// <summary>After a start each fault stays as it was, until a window shows something else.</summary>
    /// <param name="terms">Defines which classes raise an alarm.</param>
    /// <param name="memory">The stored state of an earlier run; null for a new device.</param>
    /// <param name="now">The clock of <see cref="DeviceClock.Seen"/>, like all other times here.</param>
    public ClassWatch(MonitorRules terms, DeviceMemory? memory, TimeSpan now)
    {
        _terms = terms;
        Hints = new(terms);
        var last = memory is null ? new() : memory.Classes ?? OfReleased(memory);
        foreach (var held in (last.Held ?? []).Where(held => terms.NamesNoClass || RaisesAlarm(terms.NameOf(held.Name))))
        {
            var state = HeldState.Of(terms.RaiseAfter, terms.ClearAfter, held.State, now);
            _faults.Add(
                new(held.Name)
                {
                    State = state,
                    IsShown = held.IsKept && state is { IsOn: false, IsConditionMet: false } ? null : state.IsConditionMet,
                    IsKept = held.IsKept,
                    Former = held.Former ?? [],
                    IsLearning = held.IsLearning,
                    Resemblance = held.Resemblance,
                    IsRelative = held.IsRelative ?? held.Resemblance is not null,
                    Missing = held.Missing,
                    IsCorrected = held.IsCorrected || held.Name == memory?.CorrectedClass,
                }
            );
        }

        Class = last.Class;
        Confidence = last.Confidence;
        From = last.From;
        _faultsInRow = last.InRow;
    }

    /// <summary>Faults that specialists see, but that raise no alarm.</summary>
    public HintWatch Hints { get; }

    /// <summary>True while a fault is shown, has an alarm, or is remembered for another reason.</summary>
    public bool FollowsFault =>
        _faults.Exists(static fault =>
            fault is { IsShown: true } or { IsKept: true } or { IsLearning: true } or { State.IsOn: true } or { State.IsConditionMet: true }
        );

    /// <summary>A class that people have corrected: it raises no alarm before the device has shown another one. Null for none.</summary>
    public string? Corrected => _faults.Find(static fault => fault.IsCorrected)?.Name;

    /// <summary>The class; null while the model is not sure.</summary>
    public string? Class { get; private set; }

    /// <summary>The model's prediction for the last window of this run, at any confidence; null if there is none.</summary>
    public NamedClass? Named { get; private set; }

    /// <summary>The probability of the model's class; null if there is none.</summary>
    public double? Confidence { get; private set; }

    /// <summary>The neighbour whose model has named the class; null for the device's own, and without a class.</summary>
    public string? From { get; private set; }

    /// <summary>The earliest time at which a pending start or end of a class alarm began; null if none is pending.</summary>
    public TimeSpan? ChangingSince => _faults.Count == 0 ? null : _faults.Min(static fault => fault.State.ChangingSince);

    /// <summary>The classes that have lasted and raise an alarm, the newest first.</summary>
    public IReadOnlyList<string> Alarmed => IsOn ? [.. Alarms.Select(static fault => fault.Name)] : [];

    /// <summary>The classes that the device's cause names. They stay while it rests.</summary>
    public IReadOnlyList<string> Kept =>
        _faults.Exists(static fault => fault.IsKept) ? [.. KeptFaults.Select(static fault => fault.Name)] : [];

    /// <summary><see cref="Alarmed"/>, or the kept classes during a rest.</summary>
    public IReadOnlyList<string> OfCause => IsOn ? Alarmed : Kept;

    /// <summary>True if the last window shows a kept class, and false if it rules out all of them; otherwise null.</summary>
    public bool? ShowsCause =>
        KeptFaults.Any(static fault => fault.IsShown == true) ? true
        : KeptFaults.All(static fault => fault.IsShown == false) ? false
        : null;

    /// <summary>False if the last window can neither confirm nor rule out any class of the alarm.</summary>
    public bool CanTell => _faults.Exists(static fault => fault is { IsAlarm: true, IsShown: not null });

    /// <summary>Why windows resemble the newest class of the alarm, while only neighbours know its classes; otherwise null.</summary>
    public Resemblance? Resemblance =>
        (IsOn ? Alarms : KeptFaults) is var faults && faults.All(static fault => fault.Resemblance is not null)
            ? faults.FirstOrDefault()?.Resemblance
            : null;

    /// <summary>True if the last window shows a class that raises an alarm, however briefly.</summary>
    public bool ShowsFault => Class is { } name && Find(name)?.IsCorrected != true && RaisesAlarm(name);

    /// <summary>True if the last window shows a class of the alarm.</summary>
    public bool ShowsAlarmed => Class is { } name && Find(name)?.IsAlarm == true;

    private bool IsOn => _faults.Exists(static fault => fault.IsAlarm);

    private bool IsNextAwaited => Class is { } name && Find(name)?.State is { IsOn: false, IsConditionMet: true };

    private IEnumerable<ShownClass> KeptFaults => _faults.Where(static fault => fault.IsKept);

    private IEnumerable<ShownClass> Alarms =>
        _faults.Where(static fault => fault.IsAlarm).OrderByDescending(static fault => fault.State.Since);

    /// <summary>How long the newest class of the alarm has lasted.</summary>
    public TimeSpan Lasted(TimeSpan at) => at - (Alarms.FirstOrDefault()?.State.Since ?? at);

    /// <summary>Records the model's prediction for a window.</summary>
    /// <param name="named">The class and its probability; null if there is none.</param>
    /// <param name="missing">The number of values that the window lacks.</param>
    public void Take(NamedClass? named, ModelInUse model, int missing)
    {
        _model = model;
        FollowNames();
        named = named is { } given ? Renamed(given) : null;

        // A guess of a neighbour's model raises no alarm until that model has been right at this site.
        Show(named, named is { IsGuess: false } known && model.IsSure(known) ? known.Class : null);
        if (Class is { } name && Find(name) is null && RaisesAlarm(name))
        {
            Begin(name);
        }

        for (var at = _faults.Count - 1; at >= 0; at--)
        {
            var fault = _faults[at];
            fault.Take(IsLost(fault) && !fault.IsCalled(Class) ? null : named, Class, missing);
            var isKnown = model.MayName(fault.Name, _terms) || fault.Former.Any(former => model.MayName(former, _terms));
            if (!isKnown || IsNoFault(fault.Name))
            {
                _faults.RemoveAt(at);
            }
        }
    }

    /// <summary>Sets <see cref="Kept"/>.</summary>
    public void Keep(IReadOnlyList<string> names)
    {
        foreach (var fault in _faults)
        {
            fault.IsKept = names.Contains(fault.Name);
        }
    }

    /// <summary>Records that people have rejected the classes of the alarm.</summary>
    public void Correct() => _faults.ForEach(static fault => fault.IsCorrected = fault.State.IsOn);

    /// <summary>Takes back <see cref="Correct"/>.</summary>
    public void Uncorrect() => _faults.ForEach(static fault => fault.IsCorrected = false);

    /// <summary>Lets the newest class of the cause go on under the name that people have given to its fault.</summary>
    /// <returns>False if that changes nothing.</returns>
    public bool NameAgain(string name)
    {
        if (OfCause is [var newest, ..] names && !names.Contains(name) && Find(newest) is { } fault)
        {
            Call(fault, name, fault.Former.Prepend(fault.Name));
            return true;
        }

        return false;
    }

    /// <summary>Takes back <see cref="NameAgain"/>.</summary>
    public void Unname(string name)
    {
        if (Find(name) is { Former: [var last, .. var others] } fault && NameOf(last) is { } former)
        {
            // A live site may have learned the name that is taken back.
            Call(fault, former, others.Append(name));
        }
    }

    /// <summary>The name under which the device follows a class at present; null if it does not.</summary>
    public string? FollowedAs(string name) => NameOf(name) is { } present ? Find(present)?.Name : null;

    /// <summary>The present name of a class; null if it was removed.</summary>
    public string? NameOf(string name) => _terms.NameOf(name);

    /// <inheritdoc cref="HintWatch.Renamed"/>
    public OpenQuestion? Renamed(OpenQuestion? open) => Hints.Renamed(open, _model);

    /// <summary>Discards the prediction, because the last window is out of date. Only a pause also ends the faults.</summary>
    public void Drop(bool isPause)
    {
        Show(null, null);
        _faults.ForEach(static fault => fault.IsShown = null);
        if (isPause)
        {
            _faults.Clear();
        }
    }

    /// <summary>Advances the timers that raise and clear alarms for classes.</summary>
    public void Tick(TimeSpan at)
    {
        FollowNames();
        DropLost(at);
        var isLasting = false;
        foreach (var fault in _faults)
        {
            // A device that shows the next fault is not back to normal.
            if (fault.State is { IsOn: true } && fault.State.ChangesAt <= at && fault.IsShown == false && IsNextAwaited)
            {
                continue;
            }

            var isEnough = fault.State.IsOn || _faultsInRow >= FewestUnconfirmed || fault.Resemblance is null;
            var isOn = fault.State.Update((fault.IsShown ?? fault.State.IsOn) && isEnough, at);
            fault.IsCorrected &= isOn;
            fault.Former = isOn || fault.IsKept ? fault.Former : [];
            isLasting |= isEnough && fault is { IsShown: true, IsCorrected: false };
        }

        _faultsSince = isLasting ? _faultsSince ?? at : null;
        if (at - _faultsSince >= _terms.RaiseAfter && !IsOn)
        {
            RaiseTogether();
        }
    }

    /// <summary>The state to restore after a restart.</summary>
    public ClassMemory Save(TimeSpan at) =>
        new()
        {
            Class = Class,
            Confidence = Confidence,
            From = From,
            InRow = _faultsInRow,
            Held = [.. _faults.Select(fault => fault.Save(at)).OfType<HeldClass>()],
        };

    // Older agents stored only the class of the alarm, and the class that people had corrected.
    private static ClassMemory OfReleased(DeviceMemory memory)
    {
        string?[] lasting = [memory.Alarm?.Is(CauseKind.Class) == true ? memory.AlarmClass : null, memory.CorrectedClass];
        return new()
        {
            Class = lasting[0] ?? lasting[1],
            Held = [.. lasting.OfType<string>().Distinct().Select(static name => new HeldClass(name, HeldMemory.On))],
        };
    }

    // A live site follows a rename up to a second later.
    private NamedClass? Renamed(NamedClass named) => NameOf(named.Class) is { } name ? named with { Class = name } : null;

    // A renamed class keeps its timers. Of two merged classes, the one with an alarm goes on.
    private void FollowNames()
    {
        Class = Class is null ? null : NameOf(Class);
        for (var at = _faults.Count - 1; at >= 0; at--)
        {
            var fault = _faults[at];
            if (NameOf(fault.Name) is var name && name == fault.Name)
            {
                continue;
            }

            _faults.RemoveAt(at);
            if (name is not null && Find(name)?.IsAlarm != true && !(_terms.Classes is [var healthy, ..] && healthy == name))
            {
                _faults.RemoveAll(other => other.Name == name);
                fault.Name = name;
                _faults.Add(fault);
            }
        }
    }

    private void DropLost(TimeSpan now)
    {
        for (var at = _faults.Count - 1; at >= 0; at--)
        {
            var fault = _faults[at];
            var isFollowed = fault.IsKept || fault.State is { IsOn: true } or { IsConditionMet: true };
            fault.LostSince = isFollowed && IsLost(fault) ? fault.LostSince ?? now : null;
            fault.LearningSince = fault is { IsLearning: true, IsShown: not true } ? fault.LearningSince ?? now : null;
            if (now - fault.LostSince >= s_replacedWithin || now - fault.LearningSince >= s_learnedWithin)
            {
                Class = Class == fault.Name ? null : Class;
                _faults.RemoveAt(at);
            }
        }
    }

    private bool RaisesAlarm(string? name) => _terms.AlarmClasses(_model?.Classes ?? []).Contains(name);

    // Without classes in the settings, only a model can tell that a stored class is no fault.
    private bool IsNoFault(string name) => _terms.NamesNoClass && _model is { Classes.Count: > 0 } && !RaisesAlarm(name);

    private ShownClass? Find(string name) => _faults.Count == 0 ? null : _faults.Find(fault => fault.IsCalled(name));

    // A site that has lost a class cannot rule it out.
    private bool IsLost(ShownClass fault) => !fault.IsLearning && _model?.HasLost(fault.Name) == true;

    // If a neighbour has named a borrowed fault again, its new class takes the place of the lost one.
    private void Begin(string name)
    {
        if (_faults.Find(fault => fault.IsAlarm && IsLost(fault)) is { } lost)
        {
            lost.Call(name, lost.Former.Prepend(lost.Name), isLearned: false);
        }
        else
        {
            _faults.Add(new(name) { State = new(_terms.RaiseAfter, _terms.ClearAfter) });
        }
    }

    private void Call(ShownClass fault, string name, IEnumerable<string> former)
    {
        _faults.RemoveAll(other => other != fault && other.IsCalled(name));
        fault.Call(name, former, isLearned: _model?.IsLive == true);
    }

    private void Show(NamedClass? named, string? name)
    {
        Class = name;
        Confidence = named?.Confidence;
        Named = named;
        From = name is null ? null : named?.From;
        _faultsInRow = ShowsFault ? Math.Min(_faultsInRow + 1, FewestUnconfirmed) : 0;
        if (_faultsInRow == 0 || IsOn)
        {
            _faults.ForEach(static fault => fault.Windows = 0);
        }
    }

    // Similar classes take turns, so none of them lasts by itself.
    private void RaiseTogether()
    {
        var most = _faults.Max(static fault => fault.IsCorrected ? 0 : fault.Windows);
        foreach (var fault in _faults.Where(fault => !fault.IsCorrected && fault.Windows > 0 && fault.Windows >= NamedShare * most))
        {
            fault.State = new(_terms.RaiseAfter, _terms.ClearAfter, _faultsSince);
        }
    }
}
