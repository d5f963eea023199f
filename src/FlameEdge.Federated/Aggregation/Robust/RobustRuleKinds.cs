using FlameEdge.Topology;

namespace FlameEdge.Federated.Aggregation.Robust;

/// <summary>Adds robust rules of your own.</summary>
public static class RobustRuleKinds
{
    /// <summary>Gives a rule a name in job files: <c>robust: { kind: my-rule, trim: 0.1 }</c>.</summary>
    /// <param name="owner">The catalog of roles or of kinds that gets the rule.</param>
    /// <param name="kind">The rule's name in job files.</param>
    /// <param name="create">Creates the rule from its settings, once for each round.</param>
    public static T AddRobustRule<T>(this T owner, string kind, Func<KindSettings, IRobustRule> create)
        where T : IKindOwner
    {
        owner.Kinds.Add(BuiltInKinds.Robust, kind, create, settings => create(settings));
        return owner;
    }
}
