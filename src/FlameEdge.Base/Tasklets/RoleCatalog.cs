using System.Text.Json.Serialization;
using FlameEdge.Channels.Forms;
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

    /// <summary>How the messages of the user's roles are written and read.</summary>
    internal MessageForms Forms { get; private set; } = new([]);

    /// <summary>Adds a program. One with the same name is replaced.</summary>
    public RoleCatalog Add(string name, Func<RoleContext, IRole> factory)
    {
        _factories[name] = factory;
        return this;
    }

    /// <summary>Adds a program that is one method. One with the same name is replaced.</summary>
    /// <param name="name">The name for <c>program:</c> in a job file.</param>
    /// <param name="run">
    /// Runs once for each worker, which ends with it. It reaches other roles of yours with <see cref="RoleContext.MessagesOf"/>.
    /// </param>
    public RoleCatalog Add(string name, Func<RoleContext, CancellationToken, Task> run)
    {
        ArgumentException.ThrowIfNullOrWhiteSpace(name);
        ArgumentNullException.ThrowIfNull(run);
        return Add(name, context => new MethodRole(name, context, run));
    }

    /// <summary>Adds generated JSON code for messages that contain other records. Only a trimmed or native program needs it.</summary>
    /// <param name="types">A context that lists the types of these messages.</param>
    public RoleCatalog AddMessageTypes(JsonSerializerContext types)
    {
        ArgumentNullException.ThrowIfNull(types);
        Forms = Forms.With(types);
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
