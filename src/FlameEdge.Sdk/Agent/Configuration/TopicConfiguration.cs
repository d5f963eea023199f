using System.Security.Cryptography;
using FlameEdge.Control.Fleet;
using FlameEdge.Files;
using FlameEdge.Topology;

namespace FlameEdge.Agent.Configuration;

/// <summary>The configuration with what the retained <c>config</c> topic may add to it, and a report of every key that it may not.</summary>
/// <param name="Configuration">What holds now.</param>
/// <param name="Report">What became of the topic's text.</param>
internal sealed record TopicConfiguration(AgentConfiguration Configuration, ConfigReport Report)
{
    /// <summary>In a report: the text as a whole.</summary>
    public const string Whole = "*";

    private const int HashDigits = 16;
    private const string Datasets = "datasets";
    private const string Layer = "topic";

    /// <summary>A text that brings the same about, with the last good values in the place of refused ones; empty for none.</summary>
    public ReadOnlyMemory<byte> Text { get; private init; }

    // What the topic has set, without anything that was refused.
    private ConfigLayer Accepted { get; init; } = ConfigLayer.Empty(Layer);

    /// <summary>Puts a text above the local configuration. A refused key keeps its last good value, and a text that is no JSON object changes nothing.</summary>
    /// <param name="local">The local configuration, without problems.</param>
    /// <param name="started">What the process was started with, to see what needs a restart.</param>
    /// <param name="policy">What the device's owner allows.</param>
    /// <param name="json">The topic's text; empty for none.</param>
    /// <param name="before">The <see cref="Text"/> that held until now; empty for none.</param>
    public static TopicConfiguration Of(
        AgentConfiguration local,
        AgentConfiguration started,
        AgentPolicy policy,
        ReadOnlyMemory<byte> json,
        ReadOnlyMemory<byte> before = default
    )
    {
        if (json.IsEmpty)
        {
            return new(local, new ConfigReport(string.Empty, [], Changed(local, started)));
        }

        var layer = ConfigLayer.OfJson(Layer, "config", json.Span);
        if (layer.Problems.FirstOrDefault(problem => problem.Key.Length == 0) is { } broken)
        {
            var last = Of(local, started, policy, before);
            return last with
            {
                Text = before,
                Report = last.Report with
                {
                    Hash = HashOf(json),
                    Refused = [new(Whole, broken.Message), .. last.Report.Refused.Where(key => key.Key != Whole)],
                },
            };
        }

        var refused = layer.Problems.Select(problem => new RefusedKey(problem.Key, problem.Message)).ToList();
        foreach (var path in layer.Values.Keys)
        {
            if ((local.RefusalOfHost(path) ?? RefusalOf(ItemKey.Of(path)?.List ?? path, policy)) is { } why)
            {
                refused.Add(new(path, why));
            }
        }

        layer = layer.Without(refused.Select(key => key.Key));
        var whole = local.With(layer);
        var folder = new DataFolder(local.Settings.DataFolder);
        refused.AddRange(whole.Problems.Select(problem => new RefusedKey(problem.Key, problem.Message)));
        refused.AddRange(FilesOutside(layer, whole, folder));
        layer = layer.Without(refused.Select(key => key.Key));
        refused.AddRange(local.With(layer).Settings.Telemetry.Refused.Select(item => new RefusedKey(item.Key, item.Why)));
        var accepted =
            refused.Count == 0 || before.IsEmpty ? layer : LastGoodValues.Fill(layer, refused, Of(local, started, policy, before).Accepted);
        whole = local.With(accepted);
        refused.AddRange(whole.Settings.Watched.Refused.Select(item => new RefusedKey(item.Key, item.Why)));
        Confine(accepted, whole, folder);
        return new(whole, new ConfigReport(HashOf(json), refused, Changed(whole, started)))
        {
            Accepted = accepted,
            Text = accepted == layer ? json : accepted.ToJson(),
        };
    }

    private static string HashOf(ReadOnlyMemory<byte> json) => Convert.ToHexStringLower(SHA256.HashData(json.Span))[..HashDigits];

    private static string? RefusalOf(string path, AgentPolicy policy) =>
        ConfigKeys.Find(path) is not { IsFromAfar: true } ? "only the device itself sets this"
        : !AgentPolicy.Allows(policy.ConfigKeys, path) ? "the device's policy does not allow this key to be set through the broker"
        : null;

    private static IEnumerable<RefusedKey> FilesOutside(ConfigLayer layer, AgentConfiguration whole, DataFolder folder)
    {
        var faults =
            from dataset in DatasetsFromAfar(layer, whole)
            from file in dataset.Files
            let why = folder.Refusal(file)
            where why is not null
            select $"dataset '{dataset.Id}' names {file}: {why}";
        return faults.Take(1).SelectMany(why => DatasetKeys(layer).Select(path => new RefusedKey(path, why)));
    }

    // A link can be put in a file's place later, so the files are judged again whenever they are opened.
    private static void Confine(ConfigLayer layer, AgentConfiguration whole, DataFolder folder)
    {
        var confined = DatasetsFromAfar(layer, whole).ToDictionary(dataset => dataset.Id, dataset => dataset.In(folder));
        whole.Settings.Datasets = whole.Settings.Datasets.ToDictionary(
            one => one.Key,
            one => confined.GetValueOrDefault(one.Key, one.Value)
        );
    }

    private static IEnumerable<string> DatasetKeys(ConfigLayer layer) =>
        layer.Values.Keys.Where(path => (ItemKey.Of(path)?.List ?? path) == Datasets);

    // Only items of the device's own list that the topic leaves alone may name files outside the data folder.
    private static IEnumerable<DatasetSpec> DatasetsFromAfar(ConfigLayer layer, AgentConfiguration whole)
    {
        var changed = DatasetKeys(layer).Select(path => ItemKey.Of(path)?.Name).ToHashSet(StringComparer.Ordinal);
        var own = new NamedItems(Datasets, layer.Values.ContainsKey(Datasets) ? null : whole.Values.GetValueOrDefault(Datasets)?.Node)
            .Names.Where(name => !changed.Contains(name))
            .ToHashSet(StringComparer.Ordinal);
        return whole.Settings.Datasets.Values.Where(dataset => changed.Count > 0 && !own.Contains(dataset.Id.Value));
    }

    private static IReadOnlyList<string> Changed(AgentConfiguration now, AgentConfiguration started) =>
        [
            .. ConfigKeys
                .All.Where(key => key.NeedsRestart)
                .Select(key => key.Path)
                .Where(path => ValueOf(now, path) != ValueOf(started, path)),
        ];

    private static string? ValueOf(AgentConfiguration configuration, string path) =>
        configuration.Values.GetValueOrDefault(path) is { } value ? ConfigText.Json(value.Node) : null;
}
