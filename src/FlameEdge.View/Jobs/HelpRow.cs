namespace FlameEdge.View.Jobs;

/// <summary>Help that a site of a Canoe job has asked for.</summary>
internal sealed record HelpRow
{
    public required long Id { get; init; }

    public required DateTimeOffset Time { get; init; }

    /// <summary>When the answer was sent.</summary>
    public DateTimeOffset? Answered { get; init; }

    /// <summary>The site that asked.</summary>
    public required string Site { get; init; }

    /// <summary>Number of the request.</summary>
    public uint? Request { get; init; }

    /// <summary>The site that was asked; null while the directory looks for one.</summary>
    public string? Helper { get; init; }

    /// <summary>The classes that the request is about; empty for a whole model.</summary>
    public IReadOnlyList<string> Classes { get; init; } = [];

    /// <summary>Size of the answer; null before one has come.</summary>
    public int? Bytes { get; init; }

    /// <summary>Hash of the answer.</summary>
    public string? Content { get; init; }

    /// <summary>True if the site uses the help, false if it does not or no longer does. Null before the site has tested it.</summary>
    public bool? IsUsed { get; init; }

    /// <summary>Why the help is not used, as a word of the protocol.</summary>
    public string? Reason { get; init; }

    /// <summary>The improvement from the help, in nats.</summary>
    public double? Gain { get; init; }

    /// <summary>The site's accuracy before it had the help.</summary>
    public double? Before { get; init; }

    /// <summary>The site's accuracy some batches after it received the help.</summary>
    public double? After { get; init; }
}
