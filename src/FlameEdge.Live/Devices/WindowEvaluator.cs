using FlameEdge.Live.Detecting;
using FlameEdge.Live.Numbers;
using FlameEdge.Telemetry;

namespace FlameEdge.Live.Devices;

/// <summary>Passes each window of one device to its classes, detectors and incident, and makes a row of the history of it.</summary>
internal sealed class WindowEvaluator(WatchedDevice device, ChangeWatch changes)
{
    /// <summary>The measured values, beside what a model expects.</summary>
    public NumberWatch Numbers { get; } = new();

    /// <summary>The number of windows without an alarm since the agent's start.</summary>
    public long QuietWindows { get; private set; }

    /// <summary>Removes the outdated values of missing fields from a window. Returns null if the device is silent.</summary>
    public float[]? Visible(float[] window) => device.IsSilent ? null : device.Terms.Without(window, device.Silence.BlindFields);

    /// <summary>Classifies the last window if it came before the model was open.</summary>
    public void NameLast(ModelInUse model)
    {
        if (device is { Terms: { Model: not null, IsMedia: false }, Classes.Named: null, Targets.Last: { } last, IsBlind: false })
        {
            device.Classes.Take(model.ClassOf(last.Values, device.Level, last.Samples), model, last.Values.AsSpan().Count(float.NaN));
        }
    }

    /// <summary>Compares later windows with this model's predictions, and schedules a fit. Null keeps the baseline unchanged.</summary>
    public void Use(NumbersInUse? model, TimeSpan now)
    {
        if (Numbers.Use(model) && model is not null)
        {
            device.Detectors.Baseline.Compare(model.Differences, device.Clock.Age(now));
            if (model.Model is not null)
            {
                device.Lessons.Fits.Hurry();
            }
        }
    }

    /// <summary>Evaluates a complete window.</summary>
    /// <param name="named">The model's prediction; null without a model.</param>
    /// <param name="samples">The input of a model of raw samples.</param>
    /// <returns>The window as a row of the history; null during a pause.</returns>
    public HistoryRow? Take(
        float[] features,
        NamedClass? named,
        ModelInUse model,
        TimeSpan now,
        DateTimeOffset utc,
        float[]? samples = null
    )
    {
        device.Clock.NoteWindow(now);
        named = Classify(features, named, model);
        var compared = Numbers.Take(features, samples ?? features, now);
        AskAboutChange(features, now, utc);
        device.Sources.Incident.Take(features, utc - device.Targets.Newest?.Time ?? default);
        var facts = device.Sources.FactsOf(changes.ShowsFault);
        var row = new HistoryRow(utc, features, IsUnusual: !LearningRule.Allows(Lesson.Modes, facts))
        {
            Samples = samples,
            Mode = device.States.ModeText,
            ShowsFault = device.Classes.ShowsFault,
        };
        device.Targets.Add(row);
        if (device.IsPaused)
        {
            return null;
        }

        if (device.Terms.WatchesUsual)
        {
            var peers = device.Peers is { } others ? others.Exchange(device.Level, features, now, device.Detectors.Step) : [];
            device.Detectors.Take(compared, peers, device.Clock.Age(now), utc, facts);
        }

        Follow(row, named, now);
        return row;
    }

    /// <summary>Judges a late window, or one of a backlog. It raises no alarm, and counts as usual only if it looks so.</summary>
    /// <returns>The window as a row of the history; null during a pause.</returns>
    public HistoryRow? TakeEarlier(float[] features, DateTimeOffset time)
    {
        if (device.IsPaused)
        {
            return null;
        }

        var mayLearn = LearningRule.Allows(Lesson.Modes, device.Sources.FactsOf(changes.ShowsFault));
        return new(time, features, IsUnusual: !mayLearn || device.Detectors.Baseline.Comparer.IsBeyond(features))
        {
            Mode = device.States.ModeText,
        };
    }

    // Returns the prediction, or null for a fault that the operating point explains.
    private NamedClass? Classify(float[] features, NamedClass? named, ModelInUse model)
    {
        var isFault = named is { } fault && model.IsLive && device.Terms.AlarmClasses([]).Contains(fault.Class);
        named = isFault && device.Detectors.Baseline.Comparer.IsExplained(features) ? null : named;
        device.Classes.Take(named, model, named is null ? 0 : features.AsSpan().Count(float.NaN));
        return named;
    }

    // A change that the model classifies as a fault gets an alarm, so it needs no question.
    private void AskAboutChange(float[] features, TimeSpan now, DateTimeOffset utc)
    {
        var baseline = device.Detectors.Baseline;
        if (
            device is { IsPaused: false, Terms.IsMedia: false }
            && changes.Take(baseline.Comparer.Comparable(features), baseline.IsLearning, now, utc, device.States.ModeCount) is { } question
            && !device.Classes.ShowsFault
        )
        {
            device.Targets.Question = new(question, features);
        }
    }

    // Passes a scored window to the bearing, the hints, the next fit and the alarm's period.
    private void Follow(HistoryRow row, NamedClass? named, TimeSpan now)
    {
        var (classes, detectors) = (device.Classes, device.Detectors);
        device.Bearing?.Judge(
            row.Values,
            row.IsUnusual || detectors.Score > 1 || classes.ShowsFault || device.Limits.IsBroken,
            detectors.Baseline.IsLearning
        );
        classes.Hints.Take(named, now, row.Time);
        var change = changes.Changed is null ? null : changes.Last?.Id;
        device.Targets.Question = classes.Hints.Ask(device.Question, change, device.HasBehaviourAlarm, row, now);
        if (!row.IsUnusual)
        {
            QuietWindows++;
            device.Lessons.Fits.NoteWindow();
        }

        if (device.HasBehaviourAlarm)
        {
            device.Sources.Periods.NoteWindow(classes.ShowsAlarmed, detectors.Score > 1, row.Time);
        }
    }
}
