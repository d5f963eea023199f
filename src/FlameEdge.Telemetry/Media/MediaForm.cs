using FlameEdge.Topology;

namespace FlameEdge.Telemetry.Media;

/// <summary>How the pictures or the clips of a dataset become rows.</summary>
/// <remarks>A row ends with the size of its picture or the rate of its clip. Jobs need them to describe the data.</remarks>
internal abstract record MediaForm
{
    /// <summary>What one message holds, as texts for people name it. It is the only field that a monitor watches.</summary>
    public abstract string Noun { get; }

    /// <summary>The names of a row's values.</summary>
    public abstract IEnumerable<string> Names { get; }

    /// <summary>The settings that change the meaning of a row without changing its names.</summary>
    public virtual string Key => string.Empty;

    /// <summary>The format of a dataset whose rows have these values; null for other datasets.</summary>
    public static string? FormatOf(IReadOnlyList<string> names) =>
        names switch
        {
            [.., PictureRows.Width] => SampleFormats.Pictures,
            [.., ClipRows.Rate] => SampleFormats.Sound,
            _ => null,
        };

    /// <summary>Decodes a file. The message keeps the bytes, so they must not change.</summary>
    /// <exception cref="InvalidDataException">The file is damaged, or beyond a limit.</exception>
    public abstract MediaMessage Read(ReadOnlyMemory<byte> content);
}
