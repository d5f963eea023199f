namespace FlameEdge.Telemetry.Media;

/// <summary>One picture or clip. It exists only while its message is read: only its rows are kept.</summary>
internal abstract class MediaMessage
{
    /// <summary>The rows, at least one, with the values that <see cref="MediaForm.Names"/> lists.</summary>
    public abstract IReadOnlyList<float[]> Rows { get; }

    /// <summary>The row that stands for the whole message in a monitor.</summary>
    public abstract float[] Summary { get; }

    /// <summary>The number that all rows of one recording share; null for a picture.</summary>
    public virtual long? Recording => null;

    /// <summary>A warning about a part of the message that is in no row; null for none.</summary>
    public virtual string? Warning => null;

    /// <summary>The message's topic.</summary>
    public string Topic { get; set; } = string.Empty;

    /// <summary>The CRC-32 of the file, by which its sender recognizes it.</summary>
    public uint Checksum { get; set; }
}
