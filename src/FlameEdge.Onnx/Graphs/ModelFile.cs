using FlameEdge.Diagnostics;
using FlameEdge.Files;
using FlameEdge.Models.Modules;
using FlameEdge.Onnx.Format;
using Google.Protobuf;

namespace FlameEdge.Onnx.Graphs;

/// <summary>
/// Reads an untrusted model file. Checks declared sizes before it allocates, and opens no other file except the model's data files.
/// </summary>
internal static class ModelFile
{
    /// <summary>The oldest supported operator set. In earlier sets, operators did not broadcast automatically.</summary>
    public const int OldestOpset = 7;

    /// <summary>The newest supported operator set, which is the newest that the bundled runtime accepts.</summary>
    public const int NewestOpset = 26;

    // ScatterElements can add from set 16 on. Older models are converted to set 17, so the gradient rules handle fewer variants.
    private const int WorkingOpset = 17;

    /// <summary>Reads the file at <paramref name="path"/>.</summary>
    /// <exception cref="ModelMismatchException">The file is missing or is not a supported model.</exception>
    public static ModelProto Read(string path) => Read(DataFolder.Everywhere, path);

    /// <summary>Reads a model file that a job names, and the data files beside it.</summary>
    /// <exception cref="ModelMismatchException">The file is missing, is not allowed, or is not a supported model.</exception>
    public static ModelProto Read(DataFolder folder, string path)
    {
        var name = Path.GetFileName(path);
        try
        {
            var model = Decode(folder.ReadAllBytes(path), name);
            ExternalData.Load(model, folder, FolderOf(path), name);
            return CheckAndUpgrade(model, name);
        }
        catch (Exception exception) when (exception is IOException or UnauthorizedAccessException)
        {
            throw Unreadable(path, exception);
        }
    }

    /// <summary>The operator set of the file at <paramref name="path"/>. The file must have been read successfully before.</summary>
    public static long OpsetOf(string path) => Opset(ModelProto.Parser.ParseFrom(File.ReadAllBytes(path)))?.Version ?? 0;

    /// <summary>The bytes of the model at <paramref name="path"/>, including the values from its data files.</summary>
    /// <exception cref="ModelMismatchException">The file is missing or is not a model, or its data files are not beside it.</exception>
    public static byte[] Whole(string path)
    {
        var name = Path.GetFileName(path);
        try
        {
            var bytes = File.ReadAllBytes(path);
            var model = Decode(bytes, name);
            if (!ExternalData.IsIn(model))
            {
                return bytes;
            }

            ExternalData.Load(model, DataFolder.Everywhere, FolderOf(path), name);
            return model.ToByteArray();
        }
        catch (Exception exception) when (exception is IOException or UnauthorizedAccessException)
        {
            throw Unreadable(path, exception);
        }
    }

    /// <summary>Reads a model from memory. <paramref name="where"/> names the model in errors.</summary>
    /// <exception cref="ModelMismatchException">The bytes are not a supported model.</exception>
    public static ModelProto Parse(ReadOnlySpan<byte> bytes, string where) => CheckAndUpgrade(Decode(bytes, where), where);

    /// <summary>Creates the exception for a damaged file. <paramref name="where"/> names the model.</summary>
    public static ModelMismatchException Damaged(string where, string fault) =>
        new($"{where}: {fault}; the file is damaged: copy or export it again");

    private static ModelProto CheckAndUpgrade(ModelProto model, string where)
    {
        if (model.Graph is null || model.Graph.Node.Count == 0)
        {
            throw Damaged(where, "it contains no graph");
        }

        if (model.Functions.Count > 0 || model.Graph.SparseInitializer.Count > 0)
        {
            throw new ModelMismatchException(
                $"{where}: local functions and sparse tensors are not supported; export the model without them "
                    + "(in PyTorch 2.5 or later: torch.onnx.export with dynamo=True)"
            );
        }

        if (model.Graph.Node.Count > SizeLimits.MaxNodes)
        {
            throw new ModelMismatchException(
                $"{where}: {model.Graph.Node.Count} nodes are more than the {SizeLimits.MaxNodes} that are allowed; use a smaller model"
            );
        }

        SizeLimits.CheckAxes(model.Graph, where);
        foreach (var tensor in model.Graph.Initializer)
        {
            Tensors.Check(tensor, where);
        }

        foreach (var node in model.Graph.Node)
        {
            NodeChecks.Check(node, where);
        }

        RaiseOpset(model, where);
        return model;
    }

    // The full path of a file always has a folder.
    private static string FolderOf(string path) => Path.GetDirectoryName(Path.GetFullPath(path))!;

    private static ModelMismatchException Unreadable(string path, Exception exception) =>
        exception is FileNotFoundException or DirectoryNotFoundException
            ? new($"the model file '{path}' does not exist; correct its path", exception)
            : new($"the model file '{path}' cannot be read: {exception.Message}", exception);

    private static ModelProto Decode(ReadOnlySpan<byte> bytes, string where)
    {
        try
        {
            return ModelProto.Parser.ParseFrom(bytes);
        }
        catch (InvalidProtocolBufferException exception) when (ModuleFile.IsSafetensors(bytes))
        {
            throw new ModelMismatchException(
                $"{where}: this is not an ONNX file but safetensors, which has values and no network. "
                    + "Use it with your Torch module or your own loop, or export the network to ONNX",
                exception
            );
        }
        catch (InvalidProtocolBufferException exception)
        {
            throw new ModelMismatchException(
                $"{where}: this is not an ONNX file, or it is cut short ({exception.Message.TrimEnd('.')}); copy or export it again",
                exception
            );
        }
    }

    private static void RaiseOpset(ModelProto model, string where)
    {
        // The converter of XGBoost declares only the operators of ai.onnx.ml.
        if (Opset(model) is null && !model.Graph.Node.Any(static node => IsStandard(node.Domain)))
        {
            model.OpsetImport.Add(new OperatorSetIdProto { Version = WorkingOpset });
        }

        var opset = Opset(model);
        if (opset is null || opset.Version is < OldestOpset or > NewestOpset)
        {
            throw new ModelMismatchException(
                $"{where}: operator set {opset?.Version ?? 0} is not between {OldestOpset} and {NewestOpset}; export again with opset 18"
            );
        }

        if (opset.Version < WorkingOpset)
        {
            OlderOpsets.Raise(model.Graph, opset.Version, where);
        }

        Decompositions.Apply(model.Graph, opset.Version);
        var raised = Math.Max(opset.Version, WorkingOpset);

        // skl2onnx may declare the set twice, and the runtime takes the last.
        foreach (var import in model.OpsetImport.Where(import => IsStandard(import.Domain) && import.Version < WorkingOpset))
        {
            import.Version = raised;
        }

        model.IrVersion = Math.Max(model.IrVersion, IrVersionOf(opset.Version));
    }

    private static OperatorSetIdProto? Opset(ModelProto model) => model.OpsetImport.FirstOrDefault(import => IsStandard(import.Domain));

    private static bool IsStandard(string domain) => domain is "" or "ai.onnx";

    // The IR version released with each operator set. A runtime may reject an operator set that is newer than the file's IR version.
    private static long IrVersionOf(long opset) =>
        opset switch
        {
            <= 18 => 8,
            <= 20 => 9,
            _ => 10,
        };
}
