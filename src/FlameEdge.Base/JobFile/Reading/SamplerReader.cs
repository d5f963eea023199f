using FlameEdge.Topology;

namespace FlameEdge.JobFile.Reading;

/// <summary>Reads <c>sampler</c>: a word, or a mapping with the word under <c>kind</c> and its settings.</summary>
internal static class SamplerReader
{
    private static readonly Dictionary<string, string[]> s_kinds = new(StringComparer.Ordinal)
    {
        [SamplerSpec.FedBalancer] = ["window", "lossStep", "deadlineStep", "hardShare"],
    };

    /// <summary>Reads the settings; null if they are absent or invalid. Invalid settings are reported.</summary>
    public static SamplerSpec? Read(SpecNode? node, SpecProblems problems)
    {
        if (node is null)
        {
            return null;
        }

        var words = new AggregationReader(problems);
        var usual = new SamplerSpec();
        var fields = new Fields(node as SpecMapping ?? new SpecMapping(node.Position, []), "sampler", JobKeys.Sampler, problems);
        var kind = node is SpecMapping ? words.KindOf(fields, s_kinds) : words.Word(node, "sampler", s_kinds)?.Node as SpecScalar;
        if (kind is null)
        {
            return null;
        }

        if (!s_kinds.ContainsKey(kind.Text))
        {
            problems.Add(
                kind,
                $"sampler: unknown kind '{kind.Text}'; use {string.Join(", ", s_kinds.Keys)}{problems.Hint(kind.Text, s_kinds.Keys)}"
            );
            return null;
        }

        return new()
        {
            Kind = kind.Text,
            Window = fields.Whole("window", 1, 10_000) ?? usual.Window,
            LossStep = Share("lossStep") ?? usual.LossStep,
            DeadlineStep = Share("deadlineStep") ?? usual.DeadlineStep,
            HardShare = Share("hardShare") ?? usual.HardShare,
        };

        double? Share(string key) => fields.Number(key, value => value is >= 0 and <= 1, "a number from 0 to 1");
    }
}
