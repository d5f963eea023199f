using FlameEdge.Live.Detecting;
using FlameEdge.Telemetry;

namespace FlameEdge.Live.Devices;

/// <summary>A class that raises an alarm, and that one device has shown.</summary>
internal sealed class ShownClass(string name)
{
    // A model that learns a new name wavers at first.
    private const int WindowsOfLearned = 3;

    private int _underNewName;

    public string Name { get; set; } = name;

    /// <summary>The names that people have replaced during this fault, the last one first. A model may still use them.</summary>
    public string[] Former { get; set; } = [];

    /// <summary>True from a new name until a live site shows it. Until then the site may call the fault healthy.</summary>
    public bool IsLearning { get; set; }

    /// <summary>Since when a site that is learning has not shown the fault under any name; otherwise null.</summary>
    public TimeSpan? LearningSince { get; set; }

    /// <summary>Since when the model has known nothing of the class; null while it does.</summary>
    public TimeSpan? LostSince { get; set; }

    /// <inheritdoc cref="HeldClass.Missing"/>
    public int? Missing { get; set; }

    /// <summary>On once the class has lasted.</summary>
    public required HeldState State { get; set; }

    /// <summary>Whether the last window shows the class; null if the model cannot tell.</summary>
    public bool? IsShown { get; set; }

    /// <summary>Its windows since the device last showed no fault.</summary>
    public int Windows { get; set; }

    /// <summary>Why its last window resembled the class, while only a neighbour knows it; otherwise null.</summary>
    public Resemblance? Resemblance { get; set; }

    /// <inheritdoc cref="NamedClass.IsRelative"/>
    public bool IsRelative { get; set; }

    /// <inheritdoc cref="HeldClass.IsCorrected"/>
    public bool IsCorrected { get; set; }

    /// <inheritdoc cref="HeldClass.IsKept"/>
    public bool IsKept { get; set; }

    /// <summary>True if the class raises an alarm at present.</summary>
    public bool IsAlarm => State.IsOn && !IsCorrected;

    /// <summary>True if this is its name, or one of its former names.</summary>
    public bool IsCalled(string? other) => other == Name || Former.Contains(other);

    /// <summary>Goes on under another name.</summary>
    /// <param name="isLearned">True if the model learns from answers at once.</param>
    public void Call(string other, IEnumerable<string> former, bool isLearned)
    {
        Former = [.. former.Where(one => one != other)];
        Name = other;
        Resemblance = null;
        IsLearning = isLearned;
        LearningSince = null;
        _underNewName = 0;
    }

    /// <summary>Takes a prediction. It rules the class out only if the model had what it needed to find the class before.</summary>
    /// <param name="sure">The predicted class, if the model is sure of it.</param>
    /// <param name="missing">The number of values that the window lacks.</param>
    public void Take(NamedClass? named, string? sure, int missing)
    {
        _underNewName = IsLearning && sure == Name ? _underNewName + 1 : 0;
        IsLearning &= _underNewName < WindowsOfLearned;
        if (IsCalled(sure) && named is { } found)
        {
            IsShown = true;
            Windows++;
            Resemblance = sure == Name ? found.Resemblance : null;
            IsRelative = found.IsRelative;
            Missing = missing;
            return;
        }

        var isRuledOut =
            named is { } other
            && !IsLearning
            && !IsCalled(other.Class)
            && !IsCalled(other.Hint?.Class)
            && (other.IsRelative || !IsRelative)
            && !(missing > Missing);
        IsShown = isRuledOut ? false : null;
    }

    /// <summary>The state to restore after a restart; null if the class is off, not about to go on, and not kept.</summary>
    public HeldClass? Save(TimeSpan at) =>
        (State.Save(at) ?? (IsKept ? new() : null)) is { } held
            ? new(Name, held, Resemblance)
            {
                IsCorrected = IsCorrected,
                IsKept = IsKept,
                Former = Former.Length == 0 ? null : Former,
                IsLearning = IsLearning,
                IsRelative = IsRelative,
                Missing = Missing,
            }
            : null;
}
