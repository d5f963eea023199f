using System.Numerics.Tensors;
using FlameEdge.Files;
using FlameEdge.Models.Description;

namespace FlameEdge.Data.Samples;

/// <summary>The pictures of folders as their <see cref="Texture"/>. The pixels are not kept.</summary>
internal sealed class Textures(List<ClassFile> files, List<(float[] Features, float[] Sketch)> pictures, IReadOnlyList<int> pictureShape)
    : SampleSet
{
    /// <summary>The channels, height and width of the pictures that the features come from.</summary>
    public IReadOnlyList<int> PictureShape => pictureShape;

    /// <inheritdoc/>
    public override bool IsCompact => false;

    /// <inheritdoc/>
    public override IReadOnlyList<string> CellNames => ["file"];

    /// <inheritdoc cref="Pictures.Read(DataFolder, ClassFolder, PictureForm, SampleUse)"/>
    public static Textures Read(DataFolder within, ClassFolder folder, PictureForm form, SampleUse use)
    {
        var read = DecodedPictures<(float[], float[])>.Of(
            within,
            folder,
            form,
            use,
            sizeof(float) * (Texture.Count + NearCopies.SketchValues),
            pixels => (TextureFeatures.Of(pixels, form.Shape), NearCopies.SketchOf<byte>(pixels, form.Shape[1], form.Shape[2]))
        );
        return new(read.Files, read.Kept, form.Shape)
        {
            Shape = [Texture.Count],
            Labels = ClassFolder.LabelsOf(read.Files, use),
            Bytes = read.Bytes,
            Warnings = read.Warnings,
            Concerns = read.Concerns,
        };
    }

    /// <inheritdoc/>
    public override void Read(int sample, double scale, Span<double> values)
    {
        TensorPrimitives.ConvertChecked<float, double>(pictures[sample].Features, values);
        TensorPrimitives.Multiply(values, scale, values);
    }

    /// <inheritdoc/>
    public override ClassFile FileOf(int sample) => files[sample];

    /// <inheritdoc/>
    public override float[] SketchOf(int sample) => pictures[sample].Sketch;

    /// <inheritdoc/>
    public override IReadOnlyList<string> CellsOf(int sample) => [files[sample].Path];

    /// <inheritdoc/>
    public override string Place(int sample) => files[sample].Path;
}
