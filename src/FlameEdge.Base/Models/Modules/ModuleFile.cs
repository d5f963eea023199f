using System.Buffers.Binary;
using System.Globalization;
using System.Text;
using FlameEdge.Diagnostics;
using FlameEdge.Models.Description;
using FlameEdge.Models.Loops;
using FlameEdge.Parameters.Tensors;
using FlameEdge.Topology;

namespace FlameEdge.Models.Modules;

/// <summary>The <c>model.safetensors</c> of a user's module: its <c>state_dict</c>, and metadata about the module and its rows.</summary>
/// <param name="Content">The bytes.</param>
/// <param name="Name">The file in messages.</param>
/// <param name="Module">The module's name in the job.</param>
/// <param name="SampleShape">The shape to create the module for.</param>
/// <param name="Outputs">The number of classes or values to create it for.</param>
/// <param name="Metadata">All texts of the file.</param>
internal sealed record ModuleFile(
    byte[] Content,
    string Name,
    string Module,
    IReadOnlyList<int> SampleShape,
    int Outputs,
    IReadOnlyDictionary<string, string> Metadata
)
{
    public const string ModuleKey = "flameedge.module";
    public const string ShapeKey = "flameedge.sampleShape";
    public const string OutputsKey = "flameedge.outputs";

    /// <summary>The key of the job's data description, as JSON. ONNX files have the same one.</summary>
    public const string DataKey = "flameedge.data";

    /// <summary>The runs of the module, in the file of a Canoe site; otherwise empty.</summary>
    public IReadOnlyList<ModulePart> Parts { get; init; } = [];

    /// <summary>True if the bytes begin as a safetensors file does. An ONNX file never does.</summary>
    public static bool IsSafetensors(ReadOnlySpan<byte> content) =>
        content.Length > TensorHeader.PrefixBytes
        && content[TensorHeader.PrefixBytes] == '{'
        && BinaryPrimitives.ReadInt64LittleEndian(content) is > 0 and <= HeaderReader.MaxBytes;

    /// <summary>Reads the header of a file. <paramref name="name"/> names it in errors.</summary>
    /// <exception cref="ModelMismatchException">The file is damaged, or no job of <c>kind: torch</c> has written it.</exception>
    public static ModuleFile Parse(byte[] content, string name)
    {
        try
        {
            using var file = new TensorFile(new MemoryStream(content, writable: false));
            var metadata = file.Header.Metadata;
            return metadata.TryGetValue(ModuleKey, out var module)
                ? new(
                    content,
                    name,
                    module,
                    [.. metadata[ShapeKey].Trim('[', ']').Split(',').Select(Size)],
                    Size(metadata[OutputsKey]),
                    metadata
                )
                {
                    Parts = ModulePart.AllOf(metadata),
                }
                : throw new ModelMismatchException(
                    $"{name} holds only weights: load it into your network, or use the {OwnModel.ResultFile} of a job with kind: torch"
                );
        }
        catch (Exception error) when (error is PayloadException or KeyNotFoundException or FormatException or OverflowException)
        {
            throw Damaged(name, error);
        }

        static int Size(string text) => int.Parse(text, NumberStyles.AllowLeadingWhite, CultureInfo.InvariantCulture);
    }

    /// <summary>The error for a file whose header or metadata cannot be read.</summary>
    public static ModelMismatchException Damaged(string name, Exception error) =>
        new($"{name} is damaged ({error.Message.TrimEnd('.')}); fetch it again", error);

    /// <inheritdoc cref="IModelInputs.DescriptionOf"/>
    public static DescribedFile? DescriptionOf(ModelSpec model)
    {
        try
        {
            using var file = model.Path is { } path ? WeightFiles.Open(path, model.Folder) : null;
            return file?.Header.Metadata.GetValueOrDefault(DataKey) is { } data
                ? new(DescriptionText.ReadDescription(Encoding.UTF8.GetBytes(data)), IsPredictor: false)
                : null;
        }
        catch (Exception error) when (error is ModelMismatchException or PayloadException)
        {
            // The worker that opens the model reports a file that cannot be read.
            return null;
        }
    }

    /// <summary>The error of a program that lacks the module.</summary>
    public ModelMismatchException Lacking() =>
        new(
            $"{Name} needs the Torch module '{Excerpt.Of(Module)}', which only a program of your own can bring. "
                + $"Register it with new TorchEngine().AddModule(\"{Excerpt.Of(Module)}\", ...), "
                + "and give that engine to FlameEdgeModel.Open, to the client's Engines, to AddEngine or to AgentHost"
        );

    /// <summary>The stored bytes of a tensor.</summary>
    /// <exception cref="ModelMismatchException">The file has no such tensor.</exception>
    public byte[] BytesOf(string tensor)
    {
        using var file = new TensorFile(new MemoryStream(Content, writable: false));
        var entry = file.Header.Entries.FirstOrDefault(one => one.Name == tensor)
            ?? throw new ModelMismatchException($"{Name} is damaged (it has no tensor {tensor}); fetch it again");
        var bytes = new byte[entry.Bytes];
        file.ReadBytes(entry.Offset, bytes);
        return bytes;
    }

    /// <summary>Gives the file's values to a new module.</summary>
    /// <param name="weights">The module.</param>
    /// <param name="part">The part whose own tensors replace the plain ones; null for none.</param>
    /// <exception cref="ModelMismatchException">The module and the file have different tensors.</exception>
    public void LoadInto(IWeights weights, ModulePart? part)
    {
        using var file = new TensorFile(new MemoryStream(Content, writable: false));
        var owner = $"the module '{Module}'";
        var own = part is null
            ? []
            : file.Header.Entries.Where(entry => entry.Name.StartsWith(part.TensorPrefix, StringComparison.Ordinal));
        var header = file.Header with
        {
            Entries =
            [
                .. file.Header.Entries.Where(static entry => !ModulePart.IsOfSite(entry)),
                .. own.Select(entry => entry with { Name = entry.Name[part!.TensorPrefix.Length..] }), // Only a part has own tensors.
            ],
        };
        WeightFiles.RequireFit(header, weights.Tensors, owner);
        OmittedTensors.Require(header, weights, owner);
        var known = header.Entries.Select(static entry => entry.Name).Concat(OmittedTensors.Of(header).Keys);
        if (weights.Tensors.Select(static tensor => tensor.Name).Except(known, StringComparer.Ordinal).FirstOrDefault() is { } added)
        {
            throw new ModelMismatchException($"{owner} has the tensor {added}, but {Name} does not; use the module that the job has used");
        }

        WeightFiles.Load(weights, file, header.Entries);
    }
}
