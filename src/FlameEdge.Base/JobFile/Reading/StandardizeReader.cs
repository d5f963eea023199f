using FlameEdge.Topology;

namespace FlameEdge.JobFile.Reading;

/// <summary>The data that another entry needs in order to be standardized like this one.</summary>
/// <param name="Standardize">The entry's <c>standardize</c> node; null if it is absent.</param>
/// <param name="Sources">Its sources, whose statistics are used if the entry gives no figures.</param>
internal sealed record StandardizedEntry(SpecNode? Standardize, IReadOnlyList<SourceSpec> Sources);

/// <summary>Reads how an entry's features are standardized, and finds the sources whose statistics count.</summary>
internal sealed class StandardizeReader(Fields dataset, Dictionary<string, StandardizedEntry> pools, IReadOnlyList<SourceSpec> own)
{
    public StandardizeSpec Read()
    {
        if (dataset["standardize"] is not SpecMapping node)
        {
            var kind = dataset.OneOf("standardize", ["none", "local", "pooled"]);
            return new()
            {
                Kind = kind ?? "none",
                IsWritten = kind == "none",
                Pool = kind == "pooled" ? own : [],
            };
        }

        var fields = new Fields(node, "standardize", JobKeys.Standardize, dataset.Problems);
        return fields.Scalar("like") is { } like ? Like(fields, like) : Given(fields);
    }

    private StandardizeSpec Like(Fields fields, SpecScalar like)
    {
        if (!pools.TryGetValue(like.Text, out var pool))
        {
            fields.Problems.Add(
                like,
                $"standardize: like names the unknown entry '{like.Text}'; use the name of an entry of datasets{fields.Problems.Hint(like.Text, pools.Keys)}"
            );
        }

        if (fields["mean"] is not null || fields["deviation"] is not null)
        {
            fields.Problems.Add(like, "standardize: give either like, or mean and deviation");
        }

        return pool?.Standardize is SpecMapping other && other["like"] is null
            ? Given(new Fields(other, "standardize", JobKeys.Standardize, dataset.Problems))
            : new() { Kind = "pooled", Pool = pool?.Sources ?? [] };
    }

    private static StandardizeSpec Given(Fields fields)
    {
        var mean = fields.Numbers("mean");
        var deviation = fields.Numbers("deviation");
        if (mean.Count == 0 || mean.Count != deviation.Count)
        {
            fields.Problems.Add(
                fields.Node,
                $"standardize: mean has {mean.Count} values and deviation {deviation.Count}; give one of each per feature"
            );
        }

        return new()
        {
            Kind = "given",
            Mean = mean,
            Deviation = deviation,
        };
    }
}
