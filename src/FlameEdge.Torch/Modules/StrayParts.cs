using System.Collections;
using System.Diagnostics.CodeAnalysis;
using System.Reflection;
using System.Runtime.CompilerServices;
using static TorchSharp.torch;

namespace FlameEdge.Torch.Modules;

/// <summary>Searches the fields of a user's module for layers and learned tensors that TorchSharp has not registered.</summary>
internal sealed class StrayParts
{
    // A field may lead to a whole application, so the search is bounded.
    private const int MaxDepth = 4;
    private const int MaxValues = 10_000;

    private readonly HashSet<object> _seen = new(ReferenceEqualityComparer.Instance);
    private readonly List<StrayPart> _found = [];
    private int _valuesLeft;

    /// <summary>The stray parts. Freeze the registered parameters first, so that only other tensors ask for a gradient.</summary>
    public static IReadOnlyList<StrayPart> Of(nn.Module module)
    {
        var search = new StrayParts();
        List<(string Path, nn.Module Module)> registered =
        [
            ("", module),
            .. module.named_modules().Select(static pair => ($"{pair.name}.", pair.module)),
        ];
        search._seen.UnionWith(registered.Select(static pair => pair.Module));
        foreach (var (path, owner) in registered)
        {
            search.VisitFields(owner, path, 0);
        }

        return search._found;
    }

    [UnconditionalSuppressMessage("Trimming", "IL2075", Justification = "A field that was trimmed only leaves its name out of a message.")]
    private void VisitFields(object owner, string path, int depth)
    {
        const BindingFlags Declared = BindingFlags.Instance | BindingFlags.Public | BindingFlags.NonPublic | BindingFlags.DeclaredOnly;
        for (var type = owner.GetType(); type is not null && IsOfUser(type); type = type.BaseType)
        {
            foreach (var field in type.GetFields(Declared))
            {
                _valuesLeft = depth == 0 ? MaxValues : _valuesLeft;
                Visit(field.GetValue(owner), path + NameOf(field), depth);
            }
        }
    }

    private void Visit(object? value, string path, int depth)
    {
        if (--_valuesLeft < 0 || value is null or string || value.GetType().IsPrimitive || depth > MaxDepth || !_seen.Add(value))
        {
            return;
        }

        switch (value)
        {
            case nn.Module layer:
                _found.Add(new(path, layer, layer.parameters().Any(IsLearned)));
                VisitFields(layer, $"{path}.", depth + 1);
                break;
            case Tensor tensor when IsLearned(tensor):
                _found.Add(new(path, null, IsLearned: true));
                break;
            case IDictionary dictionary:
                VisitItems(dictionary.Values.Cast<object?>(), path, depth);
                break;
            case ICollection items: // Other sequences may be endless, or run the user's code.
                VisitItems(items.Cast<object?>(), path, depth);
                break;
            case ITuple tuple:
                VisitItems(Enumerable.Range(0, tuple.Length).Select(index => tuple[index]), path, depth);
                break;
            case Delegate function:
                Visit(function.Target, path, depth);
                break;
            default:
                VisitFields(value, $"{path}.", depth + 1);
                break;
        }
    }

    private void VisitItems(IEnumerable<object?> items, string path, int depth)
    {
        try
        {
            foreach (var (index, item) in items.TakeWhile(_ => _valuesLeft > 0).Index())
            {
                Visit(item, $"{path}[{index}]", depth + 1);
            }
        }
        catch (InvalidOperationException)
        {
            // Another thread of the program is changing this collection, so it holds no layers.
        }
    }

    private static bool IsLearned(Tensor tensor) => !tensor.IsInvalid && tensor.requires_grad;

    private static bool IsOfUser(Type type) =>
        type.Assembly != typeof(Tensor).Assembly && type.Namespace?.Split('.')[0] is not ("System" or "Microsoft");

    // The compiler names the field of a property or of a constructor's parameter <name>Suffix.
    private static string NameOf(FieldInfo field) =>
        field.Name.IndexOf('>', StringComparison.Ordinal) is > 1 and var end ? field.Name[1..end] : field.Name;
}
