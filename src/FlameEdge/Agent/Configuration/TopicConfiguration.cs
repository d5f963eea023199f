using System.Security.Cryptography;
using FlameEdge.Control.Fleet;
using FlameEdge.Files;
using FlameEdge.JobFile.Reading;
using FlameEdge.Topology;

namespace FlameEdge.Agent.Configuration;

/// <summary>The local configuration merged with the retained <c>config</c> message, and a report of the rejected keys.</summary>
/// <param name="Configuration">The effective configuration.</param>
/// <param name="Report">The outcome of applying the message.</param>
internal sealed record TopicConfiguration(AgentConfiguration Configuration, ConfigReport Report)
{
    /// <summary>The key under which a report lists an error of the whole message.</summary>
    public const string Whole = "*";

    private const int HashDigits = 16;
    private const string Datasets = "datasets";
    private const string Layer = "topic";

    /// <summary>
    /// The topic's text, with the last good values in place of rejected ones. It produces this configuration. Empty if there is no text.
    /// </summary>
    public ReadOnlyMemory<byte> Text { get; private init; }

    // The values from the topic, without the rejected ones.
    private ConfigLayer Accepted { get; init; } = ConfigLayer.Empty(Layer);

    /// <summary>
    /// Applies the topic's text on top of the local configuration. A rejected key keeps its last good value. A text that is not a JSON
    /// object changes nothing.
    /// </summary>
    /// <param name="local">The local configuration, without problems.</param>
    /// <param name="started">The configuration at process start, used to find changes that need a restart.</param>
    /// <param name="policy">The owner's policy.</param>
    /// <param name="json">The topic's text; empty for none.</param>
    /// <param name="before">The <see cref="Text"/> that was in force until now; empty for none.</param>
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
        refused.AddRange(RefusedFiles(layer, whole, folder, local.Settings.Declared));
        layer = layer.Without(refused.Select(key => key.Key));
        refused.AddRange(local.With(layer).Settings.Telemetry.Refused.Select(item => new RefusedKey(item.Key, item.Text)));
        var accepted =
            refused.Count == 0 || before.IsEmpty ? layer : LastGoodValues.Fill(layer, refused, Of(local, started, policy, before).Accepted);
        whole = local.With(accepted);
        refused.AddRange(whole.Settings.Watched.Refused.Select(item => new RefusedKey(item.Key, item.Text)));
        if (
            refused.Count > 0
            && Of(local, started, policy, before) is var running
            && LastGoodValues.StopsMonitor(whole, running.Configuration)
        )
        {
            accepted = LastGoodValues.WithLastMonitors(accepted, running.Accepted);
            whole = local.With(accepted);
        }

        Confine(accepted, whole, folder, local.Settings.Declared);
        return new(whole, new ConfigReport(HashOf(json), refused, Changed(whole, started)))
        {
            Accepted = accepted,
            Text = accepted == layer ? json : accepted.ToJson(),
        };
    }

    private static string HashOf(ReadOnlyMemory<byte> json) => Convert.ToHexStringLower(SHA256.HashData(json.Span))[..HashDigits];

    private static string? RefusalOf(string path, AgentPolicy policy) =>
        ConfigKeys.Find(path) is not { IsRemote: true } ? "only the gateway itself sets this"
        : !AgentPolicy.Allows(policy.ConfigKeys, path) ? "the gateway's policy does not allow this key to be set through the broker"
        : null;

    private static IEnumerable<RefusedKey> RefusedFiles(
        ConfigLayer layer,
        AgentConfiguration whole,
        DataFolder folder,
        DeclaredFiles declared
    )
    {
        var faults =
            from dataset in RemoteDatasets(layer, whole)
            from file in dataset.Files
            let why = folder.Refusal(file)
            where why is not null
            select $"dataset '{dataset.Id}' names {file}: {why}";
        var excesses = RemoteDatasets(layer, whole).Select(declared.Refusal).OfType<string>();
        return faults.Concat(excesses).Take(1).SelectMany(why => DatasetKeys(layer).Select(path => new RefusedKey(path, why)));
    }

    // A file may later be replaced by a link, so the files are checked again whenever they are opened.
    private static void Confine(ConfigLayer layer, AgentConfiguration whole, DataFolder folder, DeclaredFiles declared)
    {
        whole.Settings.Declared = declared;
        var confined = RemoteDatasets(layer, whole).ToDictionary(dataset => dataset.Id, dataset => declared.Confine(dataset, folder));
        whole.Settings.Datasets = whole.Settings.Datasets.ToDictionary(
            one => one.Key,
            one => confined.GetValueOrDefault(one.Key, one.Value)
        );
    }

    private static IEnumerable<string> DatasetKeys(ConfigLayer layer) =>
        layer.Values.Keys.Where(path => (ItemKey.Of(path)?.List ?? path) == Datasets);

    // Only local datasets that the topic does not change may name files outside the data folder.
    private static IEnumerable<DatasetSpec> RemoteDatasets(ConfigLayer layer, AgentConfiguration whole)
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
