namespace FlameEdge.Live;

/// <summary>The class of one picture or clip. Each message that the agent can read gets one, in the order of arrival.</summary>
internal sealed record LiveClass
{
    /// <summary>The class that the model names, at any confidence. Missing if the model has no answer.</summary>
    public string? Class { get; init; }

    /// <summary>The probability of the class, from 0 to 1. For a clip, it is the mean over its windows.</summary>
    public double? Confidence { get; init; }

    /// <summary>Why there is no class.</summary>
    public string? Why { get; init; }

    /// <summary>The topic that the picture or clip came on.</summary>
    public required string Topic { get; init; }

    /// <summary>The CRC-32 of the file as zlib computes it, in 8 hexadecimal digits. It tells the sender which file is meant.</summary>
    public required string Crc32 { get; init; }

    /// <summary>When the agent classified it.</summary>
    public required DateTimeOffset Time { get; init; }
}
