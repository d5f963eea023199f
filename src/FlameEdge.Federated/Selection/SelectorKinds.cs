using FlameEdge.Topology;

namespace FlameEdge.Federated.Selection;

/// <summary>Adds selectors of your own.</summary>
public static class SelectorKinds
{
    /// <summary>Gives a selector a name in job files: <c>selector: { kind: my-selector, count: 5 }</c> on a channel.</summary>
    /// <param name="owner">The catalog of roles, or a catalog of kinds.</param>
    /// <param name="kind">The selector's name in job files.</param>
    /// <param name="create">
    /// Creates the selector from its settings and a seed. An aggregator creates one for each channel. A round waits for all workers that it
    /// chooses.
    /// </param>
    public static T AddSelector<T>(this T owner, string kind, Func<KindSettings, ulong, ISelector> create)
        where T : IKindOwner
    {
        owner.Kinds.Add(BuiltInKinds.Selector, kind, create, settings => create(settings, 0));
        return owner;
    }
}
