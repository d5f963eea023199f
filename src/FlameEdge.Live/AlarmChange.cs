namespace FlameEdge.Live;

/// <summary>The alarm that a source has from now on. It may be the same as before.</summary>
/// <param name="Source">The device or agent.</param>
/// <param name="Alarm">Its alarm as it is published, with a limit that rests; null for none.</param>
internal sealed record AlarmChange(AlarmSource Source, LiveAlarm? Alarm)
{
    /// <summary>The device's incident; null for none.</summary>
    public LiveIncident? Incident { get; init; }

    /// <summary>True while the alarm rests.</summary>
    public bool IsResting { get; init; }

    /// <summary>The ends of causes since the source's last change.</summary>
    public IReadOnlyList<AlarmEvent> Ends { get; init; } = [];

    /// <summary>The words for the end of an alarm, if "the alarm has ended" does not fit; otherwise null.</summary>
    public string? Ending
    {
        get => field ?? End?.Text;
        init;
    }

    /// <summary>Why a cause has ended; null if none has, or if the device was found normal.</summary>
    public LiveAlarmEnd? End =>
        IsGone && Source.Dataset is not null ? LiveAlarmEnd.Unwatched : (Acceptance ?? (Ends is [var first, ..] ? first : null))?.End;

    /// <summary>The end of a cause that was accepted as a new level; null for none.</summary>
    public AlarmEvent? Acceptance => Ends.FirstOrDefault(static end => end.End?.IsAcceptance == true);

    /// <summary>True if the alarm of all devices replaces the device's own alarm.</summary>
    public bool IsCovered { get; init; }

    /// <summary>True if the source is not watched any more.</summary>
    public bool IsGone { get; init; }
}
