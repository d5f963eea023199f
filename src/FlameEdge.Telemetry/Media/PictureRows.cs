using FlameEdge.Models.Description;

namespace FlameEdge.Telemetry.Media;

/// <summary>A picture gives one row: its <see cref="Texture"/>, and the shape that it was resized to.</summary>
/// <param name="Size">The height and the width; null to keep each picture's proportions.</param>
/// <param name="Bits">The bits that a picture of 16 bits uses; null for all.</param>
internal sealed record PictureRows(IReadOnlyList<int>? Size, int? Bits) : MediaForm
{
    /// <summary>The name of a row's last value.</summary>
    public const string Width = "picture width";

    /// <inheritdoc/>
    public override string Noun => "picture";

    /// <inheritdoc/>
    public override IEnumerable<string> Names => [.. Texture.Names, "picture channels", "picture height", Width];

    /// <inheritdoc/>
    public override string Key => FormattableString.Invariant($" {string.Join('x', Size ?? [])} {Bits}");

    /// <summary>The channels, height and width of a row's picture.</summary>
    public static (int Channels, int Height, int Width) ShapeOf(ReadOnlySpan<float> row) =>
        ((int)row[Texture.Count], (int)row[Texture.Count + 1], (int)row[Texture.Count + 2]);

    /// <inheritdoc/>
    public override MediaMessage Read(ReadOnlyMemory<byte> content) => new Picture(content, this);
}
