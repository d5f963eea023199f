using FlameEdge.Diagnostics;
using FlameEdge.Models.Loops;
using FlameEdge.Models.Modules;
using FlameEdge.Topology;
using FlameEdge.Torch.Modules;

namespace FlameEdge.Torch.Predicting;

/// <summary>Gives a new module the values of its job's <c>model.path</c>. Tensors that the file lacks keep their first values.</summary>
internal static class StartFile
{
    /// <summary>Wraps a factory, so that each of its modules has the file's values.</summary>
    public static ModuleFactory Loading(ModelSpec model, ModuleFactory create) =>
        model.Path is not { } path
            ? create
            : (sampleShape, classCount) =>
            {
                var module = create(sampleShape, classCount);
                try
                {
                    var weights = new TorchWeights(module);
                    var renewed = model.NewLastLayer == true ? OfClasses(weights, create, sampleShape, classCount) : [];
                    Load(weights, model, path, renewed);
                    return module;
                }
                catch
                {
                    module?.Dispose();
                    throw;
                }
            };

    /// <summary>Names the tensors that do not start from the job's file; null if the job has no file, or the file has all.</summary>
    public static string? NoticeOf(ModelSpec model, Network network)
    {
        if (model is not { NeedsModule: true, Path: { } path })
        {
            return null;
        }

        using var file = WeightFiles.Open(path, model.Folder);
        var stored = file.Header.Entries.Select(static entry => entry.Name).Concat(OmittedTensors.Of(file.Header).Keys);
        var floats = network.Module.state_dict().Where(static pair => pair.Value.is_floating_point()).Select(static pair => pair.Key);
        return floats.Except(stored, StringComparer.Ordinal).ToList() is [_, ..] lacking
            ? $"{Path.GetFileName(path)} lacks the tensor {ShortList.Of(lacking, most: 1)}; the module starts with its own values there"
            : null;
    }

    // The order of a module's fields does not show its last layer. Its tensors are those that grow with one more class.
    private static string[] OfClasses(TorchWeights weights, ModuleFactory create, IReadOnlyList<int> sampleShape, int classCount)
    {
        using var larger = create(sampleShape, classCount + 1);
        var shapes = new TorchWeights(larger).Tensors.ToDictionary(static one => one.Name, static one => one.Shape, StringComparer.Ordinal);
        string[] names =
        [
            .. weights
                .Tensors.Where(tensor => shapes.GetValueOrDefault(tensor.Name)?.SequenceEqual(tensor.Shape) != true)
                .Select(static tensor => tensor.Name),
        ];
        return names.Length > 0
            ? names
            : throw new ModelMismatchException("no tensor of the module depends on the number of classes; remove model.newLastLayer");
    }

    private static void Load(TorchWeights weights, ModelSpec model, string path, string[] renewed)
    {
        using var file = WeightFiles.Open(path, model.Folder);
        var plain = file.Header.Entries.Where(static one => !ModulePart.IsOfSite(one));
        var used = file.Header with { Entries = [.. plain.ExceptBy(renewed, static one => one.Name, StringComparer.Ordinal)] };
        var owner = $"the module '{model.Module}'";
        if (used.Entries.Count == 0)
        {
            throw new ModelMismatchException(
                $"the model file '{path}' has no tensor to start from; name another file, or remove model.path"
            );
        }

        WeightFiles.RequireFit(used, weights.Tensors, owner, "use the same network, or write newLastLayer: true for other classes");
        OmittedTensors.Require(used, weights, owner);
        WeightFiles.Load(weights, file, used.Entries);
    }
}
