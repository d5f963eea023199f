using FlameEdge.Diagnostics;
using FlameEdge.Models.Loops;
using FlameEdge.Topology;

namespace FlameEdge.Hosting;

/// <summary>What a process gives to the own loops of its workers.</summary>
internal sealed record LoopSetup
{
    /// <summary>The trainers that this machine's owner has named with a command. They replace the program's own of the same name.</summary>
    public IReadOnlyDictionary<string, OpenLoop> Commands { get; init; } = new Dictionary<string, OpenLoop>(StringComparer.Ordinal);

    /// <summary>Returns the full path of a loop's dataset, or null. It throws <see cref="DatasetException"/> to refuse one.</summary>
    public Func<DatasetSpec, string?> PathOf { get; init; } = ExistingPathOf;

    /// <summary>Returns the folder in which a child process runs; null for the current one.</summary>
    public Func<string?> Folder { get; init; } = static () => null;

    /// <summary>True if the first trainer writes the job's model file, unless that exists.</summary>
    public bool WritesFirstWeights { get; init; }

    /// <summary>The path of a dataset for a loop; null if it has none.</summary>
    /// <exception cref="DatasetException">The path does not exist, or the dataset has another format.</exception>
    public static string? ExistingPathOf(DatasetSpec dataset) =>
        dataset.Source switch
        {
            { Format: not SourceSpec.OwnFormat and var format } => throw new DatasetException(
                $"dataset '{dataset.Id}' has the format {format}, but the loop of kind: own reads its data itself; write format: own"
            ),
            { Paths: [var path, ..] } => Path.Exists(path)
                ? Path.GetFullPath(path)
                : throw new DatasetException($"{path} does not exist; correct the path of dataset '{dataset.Id}'"),
            _ => null,
        };
}
