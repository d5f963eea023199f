using System.Collections.Concurrent;
using FlameEdge.Channels;
using FlameEdge.Client.Devices;
using FlameEdge.Live;
using FlameEdge.View.Serving;
using Microsoft.Extensions.Hosting;

namespace FlameEdge.View.Devices;

/// <summary>Holds the classes of each agent's datasets. The page offers them for the same dataset on other agents.</summary>
internal sealed class ClassBoard(FlameEdgeClient client, TimeProvider time) : BackgroundService
{
    private readonly ConcurrentDictionary<string, ClassRow> _rows = new(StringComparer.Ordinal);
    private long _version;

    /// <summary>A counter that increases with each change; 0 before the first one.</summary>
    public long Version => Volatile.Read(ref _version);

    /// <summary>All datasets that have classes.</summary>
    public IReadOnlyList<ClassRow> Rows => [.. _rows.Values];

    /// <inheritdoc/>
    protected override Task ExecuteAsync(CancellationToken stoppingToken) => Following.RunAsync(FollowAsync, time, stoppingToken);

    private async Task FollowAsync(CancellationToken cancellationToken)
    {
        var session = await client.OpenSessionAsync(cancellationToken);
        await foreach (var message in session.Live.WatchAsync(null, [LiveKind.Model], cancellationToken))
        {
            var topic = message.Topic;
            var model = Posted<LiveModel>.Read(message.Payload, LiveJson.Default.LiveModel)?.Value;
            var isOther = model?.Model?.Split('@')[0] != topic.Dataset;
            Take(new(topic.Agent.Value, topic.Dataset, [.. model?.DatasetClasses?.OfType<string>() ?? []], isOther));
        }
    }

    private void Take(ClassRow row)
    {
        var id = $"{row.Agent}/{row.Dataset}";
        var known = _rows.GetValueOrDefault(id);
        if (
            (row.Classes.SequenceEqual(known?.Classes ?? [], StringComparer.Ordinal) && (known ?? row).HasOtherModel == row.HasOtherModel)
            || (known is null && _rows.Count >= DeviceBoard.MaxDevices)
        )
        {
            return;
        }

        if (row.Classes.Count == 0)
        {
            _rows.TryRemove(id, out _);
        }
        else
        {
            _rows[id] = row;
        }

        Interlocked.Increment(ref _version);
    }
}
