using System.Text.Json;
using FlameEdge.Channels;
using FlameEdge.Diagnostics;
using FlameEdge.Files;
using FlameEdge.Live.Devices;
using FlameEdge.Live.HomeAssistant;

namespace FlameEdge.Live.Running;

/// <summary>Keeps the list of an agent's devices, and deletes its retained messages that no monitor knows. Not thread-safe.</summary>
/// <remarks>The list is also a file beside the database, because not every broker lets an agent read its own messages.</remarks>
/// <param name="host">The agent, with the board that <paramref name="board"/> wraps.</param>
/// <param name="board">The board on which the monitors publish.</param>
internal sealed class RetainedKeeper(MonitorHost host, TrackedBoard board)
{
    private const string Collection = "live_posted";
    private const string Key = "datasets";

    // Hundreds of devices that appear one after the other must not cost hundreds of lists.
    private static readonly TimeSpan s_soonest = TimeSpan.FromSeconds(5);

    private readonly Dictionary<string, AnnouncedEntities> _entities = new(StringComparer.Ordinal);
    private byte[] _stored = "{}"u8.ToArray();
    private byte[]? _listed;
    private long? _listedAt;

    /// <summary>The prefixes under which the agent may have announced devices.</summary>
    public IReadOnlyCollection<string> DiscoveryPrefixes => [.. board.DiscoveryPrefixes.Values.Union([LiveTopic.DefaultDiscoveryPrefix])];

    private LiveTopic ListTopic => new(host.Agent, string.Empty, string.Empty, LiveKind.Devices);

    /// <summary>The entities that were announced for the devices of a dataset.</summary>
    public AnnouncedEntities EntitiesOf(string dataset) =>
        _entities.TryGetValue(dataset, out var known) ? known : _entities[dataset] = new([]);

    /// <summary>Loads the list of the devices that the last run has published.</summary>
    /// <exception cref="StateException">The state cannot be read.</exception>
    public async Task LoadAsync(CancellationToken cancellationToken)
    {
        _stored = await host.State.ReadAsync(Collection, Key, cancellationToken) ?? _stored;
        foreach (var (name, dataset) in PostedJson.Default.Datasets.TryRead(_stored) ?? [])
        {
            _entities[name] = new(dataset.Entities) { Numbers = dataset.Numbers };
            if (dataset.Discovery is { } prefix)
            {
                board.DiscoveryPrefixes[name] = prefix;
            }

            board.Suspect([ListTopic, new(host.Agent, name, string.Empty, LiveKind.Model)]);
            board.Suspect(dataset.Devices.SelectMany(level => TopicsOf(name, level)));
            board.HasNews = true;
        }
    }

    /// <summary>Records the messages that the broker retains under the agent's name.</summary>
    public void Take(IReadOnlyList<LiveMessage> retained)
    {
        board.Suspect(retained.Select(static message => message.Topic));
        foreach (var list in retained.Where(static message => message.Topic.Kind == LiveKind.Devices))
        {
            var devices = LiveJson.Default.LiveDeviceList.TryRead(list.Payload.Span)?.Devices() ?? [];
            board.Suspect(devices.SelectMany(device => TopicsOf(device.Dataset, device.Level)));
        }
    }

    /// <summary>
    /// Publishes and stores the list if it is due, and deletes stale messages. Call it when every monitor has published all its devices.
    /// </summary>
    /// <param name="isUrgent">True if no turn follows soon.</param>
    public async Task TidyAsync(bool isUrgent, CancellationToken cancellationToken)
    {
        var isDue = board.HasNews && (isUrgent || _listedAt is not { } last || host.Time.GetElapsedTime(last) >= s_soonest);
        if (isDue)
        {
            _listedAt = host.Time.GetTimestamp();
            await PostListAsync(cancellationToken);
        }

        await ClearLeftoversAsync(cancellationToken);
        if (isDue)
        {
            await SaveAsync(cancellationToken);
        }
    }

    /// <summary>Stores the list if it has changed. A failure is logged, and the next call tries again.</summary>
    public async Task SaveAsync(CancellationToken cancellationToken)
    {
        var announced = board
            .Posted.Where(static topic => topic.Kind == LiveKind.Discovery)
            .Select(static topic => topic.Dataset)
            .ToHashSet();
        var datasets = Devices()
            .ToDictionary(
                static dataset => dataset.Key,
                dataset =>
                    announced.Contains(dataset.Key)
                        ? new PostedDataset(dataset.Value, board.DiscoveryPrefixes[dataset.Key], EntitiesOf(dataset.Key).Copy())
                        {
                            Numbers = EntitiesOf(dataset.Key).Numbers,
                        }
                        : new PostedDataset(dataset.Value, null, []),
                StringComparer.Ordinal
            );
        var json = JsonSerializer.SerializeToUtf8Bytes(datasets, PostedJson.Default.Datasets);
        try
        {
            if (!json.AsSpan().SequenceEqual(_stored))
            {
                await host.State.CommitAsync([new(Collection, Key, json, IsManifest: true)], cancellationToken);
            }

            _stored = json;
            board.HasNews = false;
        }
        catch (StateException exception)
        {
            host.Tell($"the list of watched devices cannot be stored: {exception.Message}");
        }
    }

    private IEnumerable<LiveTopic> TopicsOf(string dataset, string level) =>
        DevicePosts
            .RetainedKinds(board.DiscoveryPrefixes.ContainsKey(dataset))
            .Select(kind => board.Place(new(host.Agent, dataset, level, kind)));

    private Dictionary<string, IReadOnlyList<string>> Devices(int most = int.MaxValue) =>
        board
            .Posted.Where(static topic => topic.Kind == LiveKind.State)
            .OrderBy(static topic => topic.Dataset, StringComparer.Ordinal)
            .ThenBy(static topic => topic.Device, StringComparer.Ordinal)
            .Take(most)
            .GroupBy(static topic => topic.Dataset, static topic => topic.Device, StringComparer.Ordinal)
            .ToDictionary(static dataset => dataset.Key, static IReadOnlyList<string> (dataset) => [.. dataset], StringComparer.Ordinal);

    private async Task PostListAsync(CancellationToken cancellationToken)
    {
        var count = board.Posted.Count(static topic => topic.Kind == LiveKind.State);
        string[] prefixes = [.. board.AnnouncedPrefixes.Except([LiveTopic.DefaultDiscoveryPrefix]).Order(StringComparer.Ordinal)];
        byte[]? json = null;
        for (var listed = count; listed > 0 && json is not { Length: <= LiveTopic.LongestListBytes }; listed = listed * 3 / 4)
        {
            var list = new LiveDeviceList
            {
                Datasets = Devices(listed),
                More = listed < count ? count - listed : null,
                Discovery = prefixes.Length > 0 ? prefixes : null,
            };
            json = JsonSerializer.SerializeToUtf8Bytes(list, LiveJson.Default.LiveDeviceList);
        }

        if (!json.AsSpan().SequenceEqual(_listed))
        {
            _listed = json;
            await (host with { Board = board }).TryPostAsync(ListTopic, json, cancellationToken);
        }
    }

    private async Task ClearLeftoversAsync(CancellationToken cancellationToken)
    {
        var left = board.Leftovers();
        foreach (var topic in left)
        {
            // The list is stored only afterwards. If the agent stops in between, the stored list must still name the remaining messages.
            await host.TryPostAsync(topic, null, cancellationToken);
            board.NoteCleared(topic);
        }

        string[] names =
        [
            .. from topic in left
            where topic is { Kind: LiveKind.State, Device: not LiveTopic.All }
            select $"{topic.Dataset}/{topic.Device}",
        ];
        if (names.Length > 0)
        {
            host.Tell(
                $"the agent has removed the retained messages of devices that it does not know: {ShortList.Of(names, most: 10)}. "
                    + "It watches each of them again from its next message on; check that they still send"
            );
        }
    }
}
