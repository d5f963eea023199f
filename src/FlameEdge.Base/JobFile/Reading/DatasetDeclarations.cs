using FlameEdge.Topology;

namespace FlameEdge.JobFile.Reading;

/// <summary>Reads an agent's list of the datasets that it has on board. The syntax is that of job files.</summary>
internal static class DatasetDeclarations
{
    /// <summary>Reads the datasets by name, and reports faults to <paramref name="problems"/>.</summary>
    /// <param name="list">The dataset entries, written like <c>datasets</c> in a job file.</param>
    /// <param name="folder">The folder that relative paths start from.</param>
    /// <param name="problems">Receives problems and notes.</param>
    public static IReadOnlyDictionary<DatasetId, DatasetSpec> Read(SpecSequence list, string folder, SpecProblems problems) =>
        Read(list, folder, problems, new());

    /// <summary>Reads the datasets by name, for a program with custom formats.</summary>
    /// <param name="list">The dataset entries, written like <c>datasets</c> in a job file.</param>
    /// <param name="folder">The folder that relative paths start from.</param>
    /// <param name="problems">Receives problems and notes.</param>
    /// <param name="kinds">The program's custom kinds.</param>
    public static IReadOnlyDictionary<DatasetId, DatasetSpec> Read(
        SpecSequence list,
        string folder,
        SpecProblems problems,
        KindCatalog kinds
    ) => new DatasetReader(new Naming(problems), folder, seed: 0, predicts: null, kinds, problems).Read(list).All;
}
