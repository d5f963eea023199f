using System.IO.Enumeration;
using FlameEdge.Diagnostics;
using FlameEdge.Topology;

namespace FlameEdge.Models;

/// <summary>Decides which tensors of a model keep their values.</summary>
public static class FrozenTensors
{
    /// <summary>
    /// Returns the frozen tensors among <paramref name="names"/>. The names must be in the order of use, lowest layer first.
    /// </summary>
    /// <exception cref="ModelMismatchException">A pattern matches no tensor, or all tensors are frozen.</exception>
    public static IReadOnlySet<string> Of(ModelSpec spec, IReadOnlyList<string> names)
    {
        var frozen = new HashSet<string>(StringComparer.Ordinal);
        foreach (var pattern in spec.Freeze)
        {
            var named = names.Where(name => FileSystemName.MatchesSimpleExpression(pattern, name, ignoreCase: false)).ToList();
            if (named.Count == 0)
            {
                throw new ModelMismatchException($"model: freeze names '{pattern}', but the model learns {ShortList.Of(names, most: 8)}");
            }

            frozen.UnionWith(named);
        }

        if (spec.TrainLast is { } count)
        {
            var last = names.Select(LayerOf).Distinct(StringComparer.Ordinal).TakeLast(count).ToHashSet(StringComparer.Ordinal);
            frozen.UnionWith(names.Where(name => !last.Contains(LayerOf(name))));
        }

        return frozen.Count < names.Count || names.Count == 0
            ? frozen
            : throw new ModelMismatchException("model: everything is frozen; leave something to learn");
    }

    // The tensors of one layer share the name before the last dot: fc1.weight, fc1.bias.
    private static string LayerOf(string name) => name.LastIndexOf('.') is > 0 and var dot ? name[..dot] : name;
}
