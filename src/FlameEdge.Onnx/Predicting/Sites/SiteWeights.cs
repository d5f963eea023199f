using System.Runtime.InteropServices;
using FlameEdge.Collaborative;
using FlameEdge.Collaborative.Networks;
using FlameEdge.Models.Modules;
using FlameEdge.Parameters.Tensors;

namespace FlameEdge.Onnx.Predicting.Sites;

/// <summary>The <c>model.safetensors</c> of a Canoe site with a user's module, which has no ONNX form.</summary>
internal sealed class SiteWeights
{
    private readonly ModuleModel _model;
    private readonly List<ModuleRun> _runs = [];

    /// <param name="site">A site with an <see cref="OwnNetwork"/>.</param>
    /// <param name="tensors">The tensors of its module.</param>
    public SiteWeights(Site site, ModuleTensors tensors)
    {
        var graph = SiteGraph.AfterModule(site, _runs);
        var layout = tensors.ToLayout();
        var places = layout.Entries.ToDictionary(static entry => entry.Name, StringComparer.Ordinal);
        var learned = tensors.Tensors.Where(static tensor => tensor.Hash is null);
        _model = new(tensors, new(layout, _runs[0].Parameters))
        {
            Further =
            [
                (new(ModulePart.GraphTensor, TensorType.Byte, [graph.Length]), graph),
                .. from run in _runs.Skip(1)
                from tensor in learned
                let place = places[tensor.SameAs ?? tensor.Name]
                select (
                    tensor.ToEntry() with
                    {
                        Name = run.Part.TensorPrefix + tensor.Name,
                    },
                    MemoryMarshal.AsBytes(run.Parameters.AsSpan(place.Offset, place.Length)).ToArray()
                ),
            ],
        };
    }

    /// <summary>Returns the file.</summary>
    /// <param name="about">Metadata about the rows and the run.</param>
    public byte[] ToBytes(IEnumerable<KeyValuePair<string, string>> about)
    {
        using var file = new MemoryStream();
        _model.Write(file, about.Concat(_runs.Select(static run => run.Part.ToMetadata())));
        return file.ToArray();
    }
}
