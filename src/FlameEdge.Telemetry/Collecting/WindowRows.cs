using FlameEdge.Data;
using FlameEdge.Models.Telemetry;
using FlameEdge.Telemetry.Media;
using FlameEdge.Telemetry.Readings;

namespace FlameEdge.Telemetry.Collecting;

/// <summary>Makes labelled rows of windows, and shows each window to the monitor and the learner. Not thread-safe.</summary>
/// <param name="fields">The fields of a window.</param>
/// <param name="drops">Counts windows that become no row.</param>
internal sealed class WindowRows(TelemetrySettings settings, IReadOnlyList<string> fields, TelemetryDrops drops)
{
    private const int MaxLatest = 100;
    private readonly Queue<float[]> _latest = [];
    private readonly List<TelemetryRow> _rows = [];
    private readonly TelemetrySettings _watched = settings.Watched();
    private readonly int[] _point = [.. (settings.OperatingPoint ?? []).Select(name => fields.ToList().IndexOf(name))];
    private readonly ReadingEnds _ends = new(settings.Watched());
    private readonly bool _isRaw = settings.IsRaw;
    private WindowRecipe? _recipe;
    private bool _remembersLatest;

    /// <summary>The class that each device shows.</summary>
    public WindowLabels Labels { get; } = new(settings, fields, drops);

    /// <summary>The windows that wait for measured values; null if the labels are classes.</summary>
    public WindowNumbers? Numbers { get; } = settings.LearnsNumbers ? new(settings, fields, drops) : null;

    /// <summary>Sees all windows, labelled or not; null for none.</summary>
    public IWindowObserver? Observer { get; set; }

    /// <summary>False if the caller reports missing values itself.</summary>
    public bool WarnsOfEmptyFields { get; init; } = !settings.Mixed;

    /// <summary>The learner that receives each window as it arrives; null for none.</summary>
    public IWindowLearner? Learner { get; set; }

    /// <summary>Windows so far, with a class or without.</summary>
    public long Count { get; private set; }

    /// <summary>The watched features of the latest windows. Without a monitor, they are kept only from the first call on.</summary>
    public IReadOnlyCollection<float[]> Latest()
    {
        _remembersLatest = true;
        return _latest;
    }

    /// <summary>The rows that were made since the last call.</summary>
    public IReadOnlyList<TelemetryRow> TakeRows()
    {
        var rows = _rows.ToArray();
        _rows.Clear();
        return rows;
    }

    /// <summary>Takes a complete window.</summary>
    public void Take(TelemetryDevice device, SampleWindow window)
    {
        Count++;
        if (!HasValues(window.Fields))
        {
            drops.Count(DropReason.EmptyWindow);
            return;
        }

        var label = Labels.Of(window, device);
        if (label is null && Numbers is null && Observer is null && Learner is null && !_remembersLatest)
        {
            return;
        }

        var features = WindowFeatures.Of(settings, window.Fields, window.Weights, _recipe ??= WindowFeatures.RecipeOf(settings));
        var measured = Numbers?.Take(device, window, features);
        var beside = _point.Length == 0 ? measured?.Values ?? [] : [.. measured?.Values ?? [], .. _point.Select(window.MeanOf)];
        var level = LevelOf(device);
        var isWatched = Observer is not null || Learner is not null || _remembersLatest;
        var watched = _isRaw && isWatched ? WindowFeatures.Of(_watched, window.Fields, window.Weights) : features;

        // A monitor evaluates the current state, so it only stores late windows and those of a backlog.
        var origin = new WindowOrigin(window.OwnSeconds, Observer is null ? null : _ends.Of(window), window.IsLate);
        if (window.IsLate || window.IsBacklog)
        {
            Observer?.TakeEarlier(device.Name, watched, beside, origin);
        }
        else
        {
            Remember(watched);

            // The learner is first: the monitor asks it for the window's class.
            Learner?.See(level, watched);
            Observer?.NoteBurst(device.Name, window.Fields);
            Observer?.Take(device.Name, watched, beside, _isRaw ? features : [], origin);
        }

        if (label is { } known)
        {
            Learner?.Learn(level, watched, settings.Classes[known]);
            _rows.Add(new(features, known));
        }

        if (measured?.Labelled is { } labelled)
        {
            _rows.AddRange(labelled);
        }
    }

    /// <summary>Notes a reading that has joined the open window.</summary>
    /// <param name="hasCompleted">True if it has completed a window.</param>
    public void NoteOpen(TelemetryDevice device, TimedReading reading, bool hasCompleted)
    {
        if (hasCompleted)
        {
            device.Open?.Clear();
        }

        if (Observer is not null && device.Windows.Unused > 0 && _ends.HasAny)
        {
            (device.Open ??= new(settings.Fields.Count)).Add(reading);
        }
    }

    /// <summary>Shows the monitor the readings of a window that may never be complete.</summary>
    /// <param name="now">Seconds on the clock of arrivals; null if the last reading is recent.</param>
    public void TakeUnfinished(TelemetryDevice device, double? now)
    {
        if (device.Open is { Arrival: { } arrival } open)
        {
            Observer?.TakeUnfinished(device.Name, new(_ends.Of(open), open.OwnSeconds, TimeSpan.FromSeconds(now - arrival ?? 0)));
            open.Clear();
        }
    }

    /// <summary>Takes a picture or a clip. All its rows get one label.</summary>
    public void Take(TelemetryDevice device, MediaMessage media)
    {
        Count += media.Rows.Count;
        var label = Labels.Of(new([], EndSeconds: 0), device);
        var level = LevelOf(device);
        Remember(media.Summary);
        Learner?.See(level, media.Summary);
        Observer?.Take(device.Name, media);
        if (label is not { } known)
        {
            return;
        }

        foreach (var row in media.Rows)
        {
            Learner?.Learn(level, row, settings.Classes[known]);
            _rows.Add(new(row, known) { Recording = media.Recording });
        }
    }

    /// <summary>Removes a device's class and waiting windows.</summary>
    public void Forget(TelemetryDevice device)
    {
        if (settings.ClassField is not null)
        {
            Labels.Set(device.Name, null);
        }

        Numbers?.Forget(device);
    }

    private string LevelOf(TelemetryDevice device) => Learner is null ? device.Level : Observer?.LevelOf(device.Name) ?? device.Level;

    // Keeps the latest windows, so that a new live job can compute its scale at once.
    private void Remember(float[] features)
    {
        if (_remembersLatest || (Observer is not null && settings.Classes.Count > 0))
        {
            _latest.Enqueue(features);
            if (_latest.Count > MaxLatest)
            {
                _latest.Dequeue();
            }
        }
    }

    // A field that never comes is most likely misspelled, or its topic is. A counter's first value has no rate.
    private bool HasValues(double[][] window)
    {
        var hasValues = false;
        for (var index = 0; index < settings.Fields.Count; index++)
        {
            var field = settings.Fields[index];
            if (!Array.TrueForAll(window[index], double.IsNaN))
            {
                hasValues = true;
            }
            else if (WarnsOfEmptyFields && !settings.Counters.Contains(field))
            {
                drops.Warn(
                    $"empty {field}",
                    $"field '{field}' has had no value for a whole window and counts as missing there; "
                        + $"check that {settings.Topics.GetValueOrDefault(field, settings.Filter)} brings it"
                );
            }
        }

        return hasValues;
    }
}
