using FlameEdge.Topology;

namespace FlameEdge.JobFile.Reading;

/// <summary>Reads how an entry's rows are cut into windows.</summary>
internal static class WindowReader
{
    /// <summary>Reads the window settings of a dataset entry; null if they are absent or unusable.</summary>
    /// <param name="features">The feature columns that the entry names.</param>
    public static WindowSpec? Read(Fields dataset, IReadOnlyList<FeatureSpec> features)
    {
        if (dataset["window"] is not { } node)
        {
            return null;
        }

        if (node is not SpecMapping mapping)
        {
            dataset.Wrong(node, "window", "a mapping such as { samples: 256 }");
            return null;
        }

        RefuseOthers(dataset, features);
        return Read(new Fields(mapping, "window", JobKeys.Window, dataset.Problems));
    }

    private static WindowSpec? Read(Fields fields)
    {
        if (
            fields.Required("samples", "give the rows of one window, such as samples: 256") is null
            || fields.Whole("samples", 1, WindowSpec.MaxSamples) is not { } samples
        )
        {
            return null;
        }

        var window = new WindowSpec
        {
            Samples = samples,
            Step = fields.Whole("step", 1, samples),
            Features = [.. Features(fields)],
        };
        if (window.Problem is var (key, wanted))
        {
            fields.Problems.Add(fields[key] ?? fields.Node, $"window: {key} must be {wanted}");
        }

        return window;
    }

    private static IEnumerable<string> Features(Fields fields)
    {
        if (fields["features"] is SpecSequence { Items.Count: 0 } none)
        {
            fields.Problems.Add(none, "window: features is empty; name some, or remove the key to get all");
        }

        string[] known = [.. WindowSpec.Known, WindowSpec.Raw];
        foreach (var word in fields.Scalars("features"))
        {
            if (known.Contains(Fields.NormalizeCase(word, known).Text))
            {
                yield return word.Text;
                continue;
            }

            var hint = fields.Problems.Hint(word.Text, known);
            fields.Problems.Add(word, $"window: unknown feature '{word.Text}'; use {string.Join(", ", known)}{hint}");
        }
    }

    private static string Key(Fields dataset) => dataset["categories"] is null ? "features" : "categories";

    private static void RefuseOthers(Fields dataset, IReadOnlyList<FeatureSpec> features)
    {
        var name = $"dataset '{dataset.Text("name")}'";
        foreach (var key in (string[])["ahead", "lags"])
        {
            if (dataset[key] is { } node && !dataset.Is(key, "none"))
            {
                dataset.Problems.Add(node, $"{name}: {key} and window exclude each other; remove one of them");
            }
        }

        if (features.FirstOrDefault(static feature => feature.Kind != "value") is { } made)
        {
            dataset.Problems.Add(
                dataset["features"] ?? dataset.Node,
                $"{name}: a window takes plain columns of numbers, not the {made.Kind} '{made.Column}'; remove it from {Key(dataset)}"
            );
        }
    }
}
