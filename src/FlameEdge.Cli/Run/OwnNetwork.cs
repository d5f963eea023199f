using System.Buffers;
using FlameEdge.Diagnostics;
using FlameEdge.Onnx.Declared;
using FlameEdge.Planning;
using FlameEdge.State;
using FlameEdge.Topology;

namespace FlameEdge.Cli.Run;

/// <summary>The pretrained network for pictures that lies beside the tool. <c>Package/Network</c> builds it.</summary>
/// <param name="Folder">The folder of the tool.</param>
internal sealed record OwnNetwork(string Folder)
{
    /// <summary>The name of the file, and of its copy beside a saved job.</summary>
    public const string FileName = $"{Name}.onnx";

    private const string Name = "resnet18-3";
    private const string Notice = $"{Name}.NOTICE.txt";

    // CutNetwork gives its first two layers these names.
    private static readonly string[] s_tensors = ["bgr.weight", "Parameter91.weight"];

    /// <summary>The network of this program.</summary>
    public static OwnNetwork OfTool { get; } = new(AppContext.BaseDirectory);

    /// <summary>Why the network cannot be used; null if it can.</summary>
    public string? Lack => File.Exists(Path.Combine(Folder, FileName)) ? null : $"the file {Path.Combine(Folder, FileName)} is missing";

    /// <summary>True if a file begins with this network, as the <c>model.onnx</c> of a run on it does.</summary>
    /// <exception cref="ModelMismatchException">The file cannot be understood.</exception>
    public static bool IsIn(ModelSpec file) => Array.TrueForAll(s_tensors, TrainableFile.Read(file).Graph.Initializers.ContainsKey);

    /// <summary>The job with this network and a solved last layer. It names the copy that <see cref="CopyTo"/> writes.</summary>
    public static JobOutline Into(JobOutline job) =>
        job with
        {
            Model = new()
            {
                Kind = "onnx",
                Path = FileName,
                LastLayer = LastLayers.Solved,
            },
            KeepsScale = true,
        };

    /// <summary>Copies the network and its licence beside a job, which then needs no file of the tool.</summary>
    /// <exception cref="StateException">A file cannot be read or written.</exception>
    public void CopyTo(string folder)
    {
        foreach (var name in new[] { FileName, Notice }.Where(name => File.Exists(Path.Combine(Folder, name))))
        {
            var copy = Path.GetFullPath(Path.Combine(folder, name));
            try
            {
                var bytes = File.ReadAllBytes(Path.Combine(Folder, name));
                if (!File.Exists(copy) || new FileInfo(copy).Length != bytes.Length || !File.ReadAllBytes(copy).SequenceEqual(bytes))
                {
                    DurableFile.Write(copy, new ReadOnlySequence<byte>(bytes));
                }
            }
            catch (Exception fault) when (fault is IOException or UnauthorizedAccessException)
            {
                throw new StateException($"{name} cannot be copied to {folder}: {fault.Message} Check the rights of both files", fault);
            }
        }
    }
}
