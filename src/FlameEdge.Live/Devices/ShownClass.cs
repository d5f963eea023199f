using FlameEdge.Live.Detecting;
using FlameEdge.Telemetry;

namespace FlameEdge.Live.Devices;

/// <summary>A class that raises an alarm, and that one device has shown.</summary>
internal sealed class ShownClass(string name)
{
    public string Name { get; set; } = name;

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

    /// <summary>Takes a prediction. It rules the class out only if the model had what it needed to find the class before.</summary>
    /// <param name="sure">The predicted class, if the model is sure of it.</param>
    /// <param name="missing">The number of values that the window lacks.</param>
    public void Take(NamedClass? named, string? sure, int missing)
    {
        if (sure == Name && named is { } found)
        {
            IsShown = true;
            Windows++;
            Resemblance = found.Resemblance;
            IsRelative = found.IsRelative;
            Missing = missing;
            return;
        }

        var isRuledOut =
            named is { } other
            && other.Class != Name
            && other.Hint?.Class != Name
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
                IsRelative = IsRelative,
                Missing = Missing,
            }
            : null;
}
