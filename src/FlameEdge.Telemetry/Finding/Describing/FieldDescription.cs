namespace FlameEdge.Telemetry.Finding.Describing;

/// <summary>What a sender declares about one of its values.</summary>
/// <param name="Subject">The topic of the value, or <see cref="SubjectOf"/> its device.</param>
/// <param name="Path">The field in a JSON message; empty for a value that is alone in its message.</param>
internal sealed record FieldDescription(string Subject, string Path)
{
    public FieldRole Role { get; init; }

    /// <summary>The name to show; null for none.</summary>
    public string? Name
    {
        get;
        init => field = CaptionText.NameOf(value);
    }

    /// <summary>The unit; null for none.</summary>
    public string? Unit
    {
        get;
        init => field = CaptionText.UnitOf(value);
    }

    /// <summary>The name to show for its device; null for none.</summary>
    public string? Device
    {
        get;
        init => field = CaptionText.NameOf(value);
    }

    /// <summary>The first id of its device; null for none.</summary>
    public string? DeviceId
    {
        get;
        init => field = value is null ? null : ReceivedText.Key(value);
    }

    /// <summary>The place of its device; null for none.</summary>
    public string? Place
    {
        get;
        init => field = CaptionText.NameOf(value);
    }

    /// <summary>The values of a state that are faults; empty if none is. Null if the sender does not say.</summary>
    public ValueSet? Rule { get; init; }

    /// <summary>The values that <see cref="Rule"/> lists; empty if the state has no faults.</summary>
    public IReadOnlyList<string>? Faults
    {
        get => Rule?.Listed;
        init => Rule = value is null ? null : new(value);
    }

    /// <summary>True if the sender declares a fault, but in a form that cannot be read. Its name may give it a rule.</summary>
    public bool HasUnreadFault { get; init; }

    /// <summary>The message that means that its device is offline; null for none.</summary>
    public OfflineReport? Offline { get; init; }

    /// <summary>The subject of a description that names a device and no topic. No topic has this form.</summary>
    public static string SubjectOf(string device) => $"#device {device}";

    /// <summary>A copy that takes what it lacks from another description of the same value.</summary>
    public FieldDescription Or(FieldDescription other) =>
        this with
        {
            Name = Name ?? other.Name,
            Unit = Unit ?? other.Unit,
            Device = Device ?? other.Device,
            Place = Place ?? other.Place,
            Rule = Faults is [_, ..] ? Rule : other.Rule ?? Rule,
            HasUnreadFault = HasUnreadFault || other.HasUnreadFault,
            Offline = Offline ?? other.Offline,
        };
}
