using System.Globalization;
using System.Runtime.InteropServices;
using FlameEdge.Diagnostics;
using FlameEdge.Models.Loops;
using FlameEdge.Parameters;
using FlameEdge.Parameters.Tensors;
using FlameEdge.Topology;

namespace FlameEdge.Models.Modules;

/// <summary>Writes the learned values of a user's module as a <see cref="ModuleFile"/>.</summary>
/// <param name="tensors">The module's tensors.</param>
/// <param name="learned">The values of the job's layout.</param>
internal sealed class ModuleModel(ModuleTensors tensors, ParameterSet learned) : IModelExporter
{
    public string Extension => Path.GetExtension(OwnModel.ResultFile);

    /// <summary>Further tensors with their bytes, as the file of a Canoe site has them.</summary>
    public IReadOnlyList<(TensorEntry Entry, byte[] Bytes)> Further { get; init; } = [];

    /// <summary>Says which tensors the file lacks; null if it has all.</summary>
    public string? Note =>
        tensors.Tensors.Where(static tensor => tensor.IsOmitted).Select(static tensor => tensor.Name).ToList() is [_, ..] omitted
            ? $"{OwnModel.ResultFile} leaves out the frozen tensor {ShortList.Of(omitted, most: 1)}, "
                + "which the module must bring; for a whole file, name the first weights in model.path"
            : null;

    /// <summary>What writes a trainer's model as a file: this class for a user's module, else the trainer if it can.</summary>
    /// <param name="learned">The values that the trainer holds.</param>
    public static IModelExporter? ExporterOf(ModelSpec? model, ITrainer trainer, ParameterSet learned) =>
        ModuleTensors.Whole(model, trainer) is { } whole ? new ModuleModel(whole, learned) : trainer as IModelExporter;

    /// <summary>Writes the file without a description of its rows.</summary>
    public void Export(string path)
    {
        using var target = File.Create(path);
        Write(target, []);
    }

    /// <summary>Writes the file.</summary>
    /// <param name="about">Further metadata, about the rows and the run.</param>
    public void Write(Stream target, IEnumerable<KeyValuePair<string, string>> about)
    {
        var places = learned.Layout.Entries.ToDictionary(static entry => entry.Name, StringComparer.Ordinal);
        var known = tensors.Tensors.Where(static tensor => !tensor.IsOmitted).ToList();
        var byName = known.ToDictionary(static tensor => tensor.Name, StringComparer.Ordinal);
        var further = Further.ToDictionary(static one => one.Entry.Name, static one => one.Bytes, StringComparer.Ordinal);
        var entries = known.Select(static tensor => tensor.ToEntry()).Concat(Further.Select(static one => one.Entry));
        var header = TensorHeader.Aligned(entries, MetadataWith(about));
        target.Write(header.ToBytes());
        foreach (var name in header.Entries.Select(static entry => entry.Name))
        {
            if ((further.GetValueOrDefault(name) ?? byName[name].Values) is { } values)
            {
                target.Write(values);
                continue;
            }

            var place = places[byName[name].SameAs ?? name];
            target.Write(MemoryMarshal.AsBytes(learned.Values.Slice(place.Offset, place.Length)));
        }
    }

    private Dictionary<string, string> MetadataWith(IEnumerable<KeyValuePair<string, string>> about)
    {
        Dictionary<string, string> metadata = new(about, StringComparer.Ordinal)
        {
            // Some Python libraries refuse metadata that does not name the framework.
            ["format"] = "pt",
            [ModuleFile.ModuleKey] = tensors.Module,
            [ModuleFile.ShapeKey] = $"[{string.Join(',', tensors.SampleShape)}]",
            [ModuleFile.OutputsKey] = tensors.Outputs.ToString(CultureInfo.InvariantCulture),
        };
        var omitted = tensors
            .Tensors.Where(static tensor => tensor.IsOmitted)
            .ToDictionary(static tensor => tensor.Name, static tensor => tensor.Hash ?? "", StringComparer.Ordinal);
        if (omitted.Count > 0)
        {
            metadata[OmittedTensors.Key] = OmittedTensors.TextOf(omitted);
        }

        return metadata;
    }
}
