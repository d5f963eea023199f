using FlameEdge.Data.Samples;
using FlameEdge.Models.Description;

namespace FlameEdge.Telemetry.Media;

/// <summary>The picture of a message.</summary>
internal sealed class Picture : MediaMessage
{
    private readonly ReadOnlyMemory<byte> _content;
    private readonly int[] _ownShape;
    private readonly PictureForm _form;
    private readonly byte[] _pixels;

    /// <exception cref="InvalidDataException">The file is damaged, or beyond a limit.</exception>
    public Picture(ReadOnlyMemory<byte> content, PictureRows rows)
    {
        _content = content;
        _ownShape = MediaLimits.ShapeOf(content.Span);
        _form = new(rows.Size is [var height, var width] ? [_ownShape[0], height, width] : UsualShape, rows.Bits);
        _pixels = Decode(_form);
        Summary = [.. TextureFeatures.Of(_pixels, _form.Shape), .. _form.Shape];
    }

    /// <inheritdoc/>
    public override IReadOnlyList<float[]> Rows => [Summary];

    /// <inheritdoc/>
    public override float[] Summary { get; }

    /// <summary>The shape that a folder with only this picture would get.</summary>
    public int[] UsualShape => PictureShape.Completed([0, 0, 0], [_ownShape]);

    /// <summary>The pixels as a model takes them: [channels, height, width]. Another form than that of the row is decoded anew.</summary>
    /// <exception cref="InvalidDataException">The file is damaged.</exception>
    public byte[] PixelsAs(PictureForm form) => form.Key == _form.Key ? _pixels : Decode(form);

    /// <summary>The <see cref="Texture"/> of the pixels of this form.</summary>
    /// <inheritdoc cref="PixelsAs" path="/exception"/>
    public float[] TextureAs(PictureForm form) =>
        form.Key == _form.Key ? Summary[..Texture.Count] : TextureFeatures.Of(PixelsAs(form), form.Shape);

    private byte[] Decode(PictureForm form)
    {
        try
        {
            return PictureFile.Read(_content.Span, form);
        }
        finally
        {
            if (MediaLimits.ScansOf(_content.Span) > 1)
            {
                DecoderPool.Empty(_ownShape);
            }
        }
    }
}
