using FlameEdge.Diagnostics;
using FlameEdge.Topology;

namespace FlameEdge.Tasklets;

/// <summary>The programs that roles can name in a job file, and an application's own selectors, rules, optimizers and formats.</summary>
public sealed class RoleCatalog : IKindOwner
{
    private readonly Dictionary<string, Func<RoleContext, IRole>> _factories = new(StringComparer.Ordinal);
    private HashSet<Func<RoleContext, IRole>> _builtIn = [];

    /// <inheritdoc/>
    public KindCatalog Kinds { get; } = new();

    /// <summary>Names of the programs, sorted.</summary>
    public IReadOnlySet<string> Names => new SortedSet<string>(_factories.Keys, StringComparer.Ordinal);

    /// <summary>Adds a program. One with the same name is replaced.</summary>
    public RoleCatalog Add(string name, Func<RoleContext, IRole> factory)
    {
        _factories[name] = factory;
        return this;
    }

    /// <summary>Marks the present programs as built in. Those added later are the user's.</summary>
    internal RoleCatalog AsBuiltIn()
    {
        _builtIn = [.. _factories.Values];
        return this;
    }

    /// <summary>True for a program that a user has added, or that replaces a built-in one.</summary>
    internal bool IsOwn(string name) => _factories.TryGetValue(name, out var factory) && !_builtIn.Contains(factory);

    /// <summary>Creates the program for a worker.</summary>
    /// <exception cref="TopologyException">No program of that name is registered.</exception>
    public IRole Create(string name, RoleContext context) =>
        _factories.TryGetValue(name, out var factory)
            ? factory(context)
            : throw new TopologyException(
                $"role '{context.Worker.Role}' asks for the program '{name}', which this program does not include; it has: {string.Join(", ", Names)}"
            );
}
