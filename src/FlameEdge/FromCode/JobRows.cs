using System.Text.Json;
using FlameEdge.Control.Fleet;
using FlameEdge.Control.Jobs.Members;
using FlameEdge.Control.Jobs.Texts;
using FlameEdge.Diagnostics;
using FlameEdge.JobFile;
using FlameEdge.JobFile.Reading;
using FlameEdge.Topology;

namespace FlameEdge.FromCode;

/// <summary>Gives a job in this process the program's datasets, as a fleet gives it those that agents have on board.</summary>
internal static class JobRows
{
    /// <summary>The job's text with each <c>onBoard</c> entry replaced by the datasets that match it; null without one.</summary>
    /// <exception cref="TopologyException">An entry matches no dataset.</exception>
    public static SpecNode? Fill(SpecNode root, NamedDatasets own)
    {
        using var written = new StringWriter();
        using (var json = new JsonText(written))
        {
            SpecJson.Write(json, root);
        }

        var text = JsonElement.Parse(written.ToString());
        var patterns = JobText.Patterns(text);
        if (patterns.FirstOrDefault(pattern => !own.All.Keys.Any(id => NamePattern.Matches(pattern, id.Value))) is { } unmet)
        {
            throw new TopologyException($"onBoard: '{unmet}' matches no dataset of AddRows; there are {NamesOf(own)}");
        }

        JoinedDataset[] joined = [.. own.All.Values.Select(static one => new JoinedDataset(one.Id.Value, one.Id.Value, null, one.Labels))];
        var filled = JsonSerializer.SerializeToUtf8Bytes(JobText.Fill(text, joined), FleetJson.Default.JsonElement);
        return patterns.Count == 0 ? null : JsonSpecReader.Read(filled, root.Position.File, new());
    }

    /// <summary>The job with the program's rows for each dataset that it only names.</summary>
    /// <exception cref="TopologyException">The job has other rows for one of the program's datasets, or uses none of them.</exception>
    public static JobSpec Bind(JobSpec job, NamedDatasets own)
    {
        if (own.All.Count == 0)
        {
            return job;
        }

        if (job.Datasets.Values.FirstOrDefault(dataset => dataset.Source is not null && own.All.ContainsKey(dataset.Id)) is { } twice)
        {
            throw new TopologyException($"dataset '{twice.Id}' has a source in the job, and rows of AddRows; remove one of them");
        }

        var bound = job.Datasets.Values.Where(dataset => own.All.ContainsKey(dataset.Id)).ToDictionary(static one => one.Id, With);
        if (bound.Count == 0)
        {
            throw new TopologyException(
                $"the job names no dataset of AddRows; list {NamesOf(own)} under its datasets, by name or with onBoard"
            );
        }

        // An entry that only names its datasets has no sources to take the common scale from.
        SourceSpec[] pool = [.. bound.Values.Where(one => one.Id != job.Evaluation).Select(static one => one.Source).OfType<SourceSpec>()];
        return job with
        {
            Datasets = job.Datasets.ToDictionary(
                static one => one.Key,
                one =>
                    bound.GetValueOrDefault(one.Key, one.Value) is var dataset && one.Value.Standardize is { Kind: "pooled", Pool: [] }
                        ? dataset with
                        {
                            Standardize = dataset.Standardize with { Pool = pool },
                        }
                        : dataset
            ),
        };

        DatasetSpec With(DatasetSpec asked) =>
            own.All[asked.Id].As(asked, asked.Standardize) with
            {
                Agent = asked.Agent,
                Labels = asked.Labels,
            };
    }

    private static string NamesOf(NamedDatasets own) => ShortList.Of(own.All.Keys, most: 8);
}
