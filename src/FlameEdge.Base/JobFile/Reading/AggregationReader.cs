using FlameEdge.Topology;

namespace FlameEdge.JobFile.Reading;

/// <summary>
/// Reads <c>optimizer</c> and <c>robust</c>. Each is a name, or a mapping with <c>kind</c> and settings. Settings of another kind are
/// rejected.
/// </summary>
/// <param name="problems">Receives faults.</param>
/// <param name="kinds">The program's custom optimizers and rules; null for none.</param>
internal sealed class AggregationReader(SpecProblems problems, KindCatalog? kinds = null)
{
    private const string Kind = "kind";

    /// <summary>The setting keys of each kind of optimizer.</summary>
    public static readonly IReadOnlyDictionary<string, string[]> Optimizers = new Dictionary<string, string[]>(StringComparer.Ordinal)
    {
        ["fedavg"] = ["rate"],
        ["fedavgm"] = ["rate", "momentum", "nesterov"],
        ["fedadagrad"] = ["rate", "beta1", "tau", "initialV"],
        ["fedadam"] = ["rate", "beta1", "beta2", "tau", "initialV"],
        ["fedyogi"] = ["rate", "beta1", "beta2", "tau", "initialV"],
        [OptimizerSpec.FedProx] = ["rate", "mu"],
        [OptimizerSpec.FedDyn] = ["alpha"],
        [OptimizerSpec.Scaffold] = ["rate"],
        [OptimizerSpec.FedNova] = [],
        [OptimizerSpec.FedGft] = ["rate", .. FairnessReader.Keys],
    };

    /// <summary>The setting keys of each robust rule.</summary>
    public static readonly IReadOnlyDictionary<string, string[]> Rules = new Dictionary<string, string[]>(StringComparer.Ordinal)
    {
        ["norm-clipping"] = ["norm"],
        ["median"] = [],
        ["trimmed-mean"] = ["trim"],
        ["krum"] = ["attackers"],
        ["multi-krum"] = ["attackers", "keep"],
        ["bulyan"] = ["attackers"],
        ["geometric-median"] = [],
    };

    /// <summary>
    /// Reads the optimizer's name and settings; the default if the key is absent. A later check verifies that the name exists.
    /// </summary>
    public (LocatedName? Word, OptimizerSpec Spec) Optimizer(SpecNode? node)
    {
        if (OwnOf(BuiltInKinds.Optimizer, node) is { } own)
        {
            return (new(own.Name, node!), new() { Kind = own.Name, Own = own }); // The node is not null, because it holds the name.
        }

        if (node is not SpecMapping mapping)
        {
            return Word(node, "optimizer", Optimizers) is { } word
                ? (word, WithNeeded(word.Node, new OptimizerSpec { Kind = word.Value }, isAlone: true))
                : (null, new());
        }

        var fields = new Fields(mapping, "optimizer", JobKeys.Optimizer, problems);
        if (KindOf(fields, Optimizers) is not { } kind)
        {
            return (null, new());
        }

        const string Share = "a number from 0 to below 1";
        var spec = new OptimizerSpec
        {
            Kind = kind.Text,
            Rate = Positive(fields, "rate"),
            Momentum = fields.Number("momentum", value => value is >= 0 and < 1, Share),
            Nesterov = fields.Flag("nesterov"),
            Beta1 = fields.Number("beta1", value => value is >= 0 and < 1, Share),
            Beta2 = fields.Number("beta2", value => value is >= 0 and < 1, Share),
            Tau = Positive(fields, "tau"),
            InitialV = fields.Number("initialV", value => value >= 0, "a number of at least 0"),
            Alpha = Positive(fields, "alpha"),
            Mu = Positive(fields, "mu"),
            Fairness = kind.Text == OptimizerSpec.FedGft ? FairnessReader.Read(fields, problems) : null,
        };
        return (LocatedName.Of(kind), WithNeeded(kind, spec));
    }

    /// <summary>Reads the robust rule; null if it is absent or invalid. An invalid rule is reported.</summary>
    public RobustSpec? Robust(SpecNode? node)
    {
        if (node is null)
        {
            return null;
        }

        if (OwnOf(BuiltInKinds.Robust, node) is { } own)
        {
            return new() { Kind = own.Name, Own = own };
        }

        var fields = new Fields(node as SpecMapping ?? new SpecMapping(node.Position, []), "robust", JobKeys.Robust, problems);
        var kind = node is SpecMapping ? KindOf(fields, Rules)?.Text : Word(node, "robust", Rules)?.Value;
        if (kind is null)
        {
            return null;
        }

        if (!Rules.TryGetValue(kind, out var needed))
        {
            string[] known = [.. Rules.Keys, .. kinds?.Names(BuiltInKinds.Robust) ?? []];
            problems.Add(node, $"robust: unknown kind '{kind}'; use {string.Join(", ", known)}{problems.Hint(kind, known)}");
            return null;
        }

        if (needed.FirstOrDefault(key => fields[key] is null && key != "keep") is { } missing)
        {
            problems.Add(
                node,
                $"robust: {kind} needs {missing}; write robust: {{ kind: {kind}, {missing}: {(missing == "norm" ? "1.0" : "1")} }}"
            );
            return null;
        }

        return new()
        {
            Kind = kind,
            Norm = Positive(fields, "norm") ?? 0,
            Trim = fields.Whole("trim", 1, 1 << 20) ?? 0,
            Attackers = fields.Whole("attackers", 1, 1 << 20) ?? 0,
            Keep = fields.Whole("keep", 1, 1 << 20) ?? 1,
        };
    }

    private OwnKind? OwnOf(string family, SpecNode? node) =>
        kinds is null ? null : BuiltInKinds.OwnOf(family, node, family, kinds, problems);

    // The strength of the proximal term has no default, because it depends on the dataset.
    private OptimizerSpec WithNeeded(SpecNode at, OptimizerSpec spec, bool isAlone = false)
    {
        if (isAlone && spec.Kind == OptimizerSpec.FedGft)
        {
            problems.Add(
                at,
                "optimizer: fedgft needs fair and feature; write optimizer: { kind: fedgft, fair: sp, feature: age, above: 0.5 }"
            );
        }

        if (spec is { Kind: OptimizerSpec.FedProx, Mu: null })
        {
            problems.Add(at, "optimizer: fedprox needs mu; write optimizer: { kind: fedprox, mu: 0.01 }");
        }

        if (spec is { Kind: "fedavgm", Nesterov: true, Momentum: 0 })
        {
            problems.Add(at, "optimizer: nesterov needs a momentum above 0; set momentum, such as 0.9, or remove nesterov");
        }

        return spec;
    }

    /// <summary>Reads the value of <c>kind</c>, and reports settings that belong to other kinds.</summary>
    internal SpecScalar? KindOf(Fields fields, IReadOnlyDictionary<string, string[]> kinds)
    {
        if (fields.Required(Kind, $"use {string.Join(", ", kinds.Keys)}") is not { } kind)
        {
            return null;
        }

        if (kinds.TryGetValue(Fields.NormalizeCase(kind, kinds.Keys).Text, out var known))
        {
            foreach (
                var entry in fields.Node.Entries.Where(entry =>
                    entry.Key.Text != Kind && kinds.Values.Any(keys => keys.Contains(entry.Key.Text)) && !known.Contains(entry.Key.Text)
                )
            )
            {
                var owners = kinds.Where(other => other.Value.Contains(entry.Key.Text)).Select(other => other.Key);
                problems.Add(entry.Key, $"{fields.Element}: {entry.Key.Text} belongs to kind: {string.Join(" or ", owners)}; remove it");
            }
        }

        return kind;
    }

    /// <summary>Reads a kind that is given by its name alone.</summary>
    internal LocatedName? Word(SpecNode? node, string element, IReadOnlyDictionary<string, string[]> kinds)
    {
        if (node is SpecScalar { IsNull: false } scalar)
        {
            return LocatedName.Of(Fields.NormalizeCase(scalar, kinds.Keys));
        }

        if (node is not null)
        {
            problems.Add(node, $"{element} is {node.Kind}, but must be a word, or a mapping with kind");
        }

        return null;
    }

    private static double? Positive(Fields fields, string key) => fields.Number(key, value => value > 0, "a number above 0");
}
