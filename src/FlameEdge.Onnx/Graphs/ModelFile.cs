using FlameEdge.Diagnostics;
using FlameEdge.Files;
using FlameEdge.Onnx.Format;
using Google.Protobuf;

namespace FlameEdge.Onnx.Graphs;

/// <summary>Reads a model file with distrust: nothing is allocated for what it only claims, and no other file is opened but the data beside it.</summary>
internal static class ModelFile
{
    /// <summary>The first version of the operator set that is understood; before it operators were not broadcast by themselves.</summary>
    public const int OldestOpset = 7;

    /// <summary>The last version of the operator set that is understood: the newest that the runtime on board takes.</summary>
    public const int NewestOpset = 26;

    // ScatterElements learned to add at 16: with everything older raised to 17 the gradient rules face one dialect less.
    private const int WorkingOpset = 17;

    /// <summary>Reads the file at <paramref name="path"/>.</summary>
    /// <exception cref="ModelMismatchException">There is no such file, or it is not a model that can be understood.</exception>
    public static ModelProto Read(string path) => Read(DataFolder.Everywhere, path);

    /// <summary>Reads a file that a job names, with its data beside it.</summary>
    /// <exception cref="ModelMismatchException">There is no such file, it is refused, or it is not a model that can be understood.</exception>
    public static ModelProto Read(DataFolder folder, string path)
    {
        var name = Path.GetFileName(path);
        try
        {
            var model = Decode(folder.ReadAllBytes(path), name);
            ExternalData.Load(model, folder, FolderOf(path), name);
            return Understand(model, name);
        }
        catch (Exception exception) when (exception is IOException or UnauthorizedAccessException)
        {
            throw Unreadable(path, exception);
        }
    }

    /// <summary>The version of the operator set that the file at <paramref name="path"/> was written for; it was read before.</summary>
    public static long OpsetOf(string path) => Opset(ModelProto.Parser.ParseFrom(File.ReadAllBytes(path)))?.Version ?? 0;

    /// <summary>The bytes of the file at <paramref name="path"/>, with the values that lie in files beside it.</summary>
    /// <exception cref="ModelMismatchException">There is no such file, it is no model, or its data are not beside it.</exception>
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

    /// <summary>Reads a model from memory; <paramref name="where"/> is what messages call it.</summary>
    /// <exception cref="ModelMismatchException">The bytes are not a model that can be understood.</exception>
    public static ModelProto Parse(ReadOnlySpan<byte> bytes, string where) => Understand(Decode(bytes, where), where);

    /// <summary>The refusal of a file that no program would write; <paramref name="where"/> is what messages call it.</summary>
    public static ModelMismatchException Damaged(string where, string fault) =>
        new($"{where}: {fault}; the file is damaged: copy or export it again");

    private static ModelProto Understand(ModelProto model, string where)
    {
        if (model.Graph is null || model.Graph.Node.Count == 0)
        {
            throw Damaged(where, "it contains no graph");
        }

        if (model.Functions.Count > 0 || model.Graph.SparseInitializer.Count > 0)
        {
            throw new ModelMismatchException(
                $"{where}: local functions and sparse tensors are not supported; export the model without them (in PyTorch 2.5 or later: torch.onnx.export with dynamo=True)"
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

    private static string FolderOf(string path) => Path.GetDirectoryName(Path.GetFullPath(path))!; // A file has a folder.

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
        opset.Version = Math.Max(opset.Version, WorkingOpset);
        model.IrVersion = Math.Max(model.IrVersion, IrVersionOf(opset.Version));
    }

    private static OperatorSetIdProto? Opset(ModelProto model) =>
        model.OpsetImport.FirstOrDefault(import => import.Domain is "" or "ai.onnx");

    // The versions that were released together; a runtime may refuse an operator set newer than the file's own version.
    private static long IrVersionOf(long opset) =>
        opset switch
        {
            <= 18 => 8,
            <= 20 => 9,
            _ => 10,
        };
}
