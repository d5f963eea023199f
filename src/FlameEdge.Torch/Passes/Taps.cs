using FlameEdge.Models;
using FlameEdge.Torch.Modules;
using static TorchSharp.torch;

namespace FlameEdge.Torch.Passes;

/// <summary>Finds a network's tap points, which are the outputs of its innermost modules.</summary>
internal static class Taps
{
    // A function between two modules, such as a mean, has no tap point. So the input of the next module stands for it.
    private const string InputEnding = ":input";

    /// <summary>The tap points in the order a sample passes them.</summary>
    public static IReadOnlyList<TapPoint> PointsOf(Network network) => PointsOf(network, ofInputs: false);

    /// <inheritdoc cref="IGradientSource.FrontEnd"/>
    public static TapPoint? FrontEndOf(Network network, IReadOnlyList<TapPoint> points)
    {
        var first = TapPoint.LastChainIn(points);
        return first == 0 ? null
            : first == points.Count ? points[^1]
            : InputOf(network, first);
    }

    /// <inheritdoc cref="ILayerInputs.InputOf"/>
    public static TapPoint InputOf(Network network, int point) => PointsOf(network, ofInputs: true)[point];

    private static TapPoint[] PointsOf(Network network, bool ofInputs)
    {
        var points = new List<TapPoint>();
        var hooks = Candidates(network)
            .Select(pair =>
                pair.Module.register_forward_hook(
                    (module, input, output) =>
                    {
                        int[] shape = [.. (ofInputs ? input : output).shape.Skip(1).Select(size => checked((int)size))];
                        points.Add(new TapPoint(ofInputs ? pair.Name + InputEnding : pair.Name, module.GetName(), shape));
                        return output;
                    }
                )
            )
            .ToList();

        using var _ = no_grad();
        using var scope = NewDisposeScope();
        network.Module.eval();
        try
        {
            network.LogitsOf(zeros(network.BatchShape(1)));
        }
        finally
        {
            hooks.ForEach(hook => hook.remove());
        }

        return [.. points.DistinctBy(point => point.Name)];
    }

    /// <summary>The modules behind the tap points of those names, in their order.</summary>
    /// <exception cref="ArgumentException">There is no such tap point.</exception>
    public static IReadOnlyList<(nn.Module<Tensor, Tensor> Module, bool IsInput)> Find(Network network, IReadOnlyList<string> names)
    {
        var candidates = Candidates(network).ToDictionary(pair => pair.Name, pair => pair.Module, StringComparer.Ordinal);
        return
        [
            .. names.Select(name =>
                name.EndsWith(InputEnding, StringComparison.Ordinal)
                    ? (ModuleOf(name[..^InputEnding.Length]), true)
                    : (ModuleOf(name), false)
            ),
        ];

        nn.Module<Tensor, Tensor> ModuleOf(string name) =>
            candidates.GetValueOrDefault(name)
            ?? throw new ArgumentException(
                $"the model has no tap point '{name}'; it has {string.Join(", ", candidates.Keys)}",
                nameof(names)
            );
    }

    private static IEnumerable<(string Name, nn.Module<Tensor, Tensor> Module)> Candidates(Network network) =>
        network
            .Module.named_modules()
            .Where(pair => pair.module is nn.Module<Tensor, Tensor> && !pair.module.children().Any())
            .Select(pair => (pair.name, (nn.Module<Tensor, Tensor>)pair.module));
}
