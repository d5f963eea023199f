using System.Collections.Concurrent;
using FlameEdge.Diagnostics;
using Microsoft.Extensions.Hosting;

namespace FlameEdge.View.Devices;

/// <summary>The newest state of every device.</summary>
/// <param name="client">Reads them.</param>
/// <param name="log">Gets a line for what people must know.</param>
/// <param name="time">Clock and timers.</param>
internal sealed class DeviceBoard(FlameEdgeClient client, TextWriter log, TimeProvider time) : BackgroundService
{
    /// <summary>Devices that the page can show.</summary>
    public const int Most = 5000;

    private static readonly TimeSpan s_pause = TimeSpan.FromSeconds(2);
    private readonly ConcurrentDictionary<string, LiveDevice> _devices = new(StringComparer.Ordinal);
    private string? _said;
    private long _version;

    /// <summary>Differs after each change; 0 before the first one.</summary>
    public long Version => Volatile.Read(ref _version);

    /// <summary>All devices by the id of their row.</summary>
    public IEnumerable<KeyValuePair<string, LiveDevice>> Devices => _devices;

    /// <summary>The device of a row; null if there is none.</summary>
    public LiveDevice? Find(string id) => _devices.GetValueOrDefault(id);

    /// <inheritdoc/>
    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        while (!stoppingToken.IsCancellationRequested)
        {
            try
            {
                await foreach (var device in client.WatchAsync(stoppingToken))
                {
                    Take(device);
                }
            }
            catch (ChannelException error)
            {
                // A broker that cannot be reached may come later, and rights can be given.
                Say(error.Message);
                Clear();
            }

            await Task.Delay(s_pause, time, stoppingToken);
        }
    }

    private void Clear()
    {
        if (!_devices.IsEmpty)
        {
            _devices.Clear();
            Interlocked.Increment(ref _version);
        }
    }

    private void Take(LiveDevice device)
    {
        var id = DeviceRow.IdOf(device);
        if (device.IsGone)
        {
            _devices.TryRemove(id, out _);
        }
        else if (_devices.ContainsKey(id) || _devices.Count < Most)
        {
            _devices[id] = device;
        }
        else
        {
            Say($"The page shows the first {Most} devices. There are more.");
            return;
        }

        Interlocked.Increment(ref _version);
    }

    // Once in a row: it tries again and again.
    private void Say(string line)
    {
        if (line != _said)
        {
            log.WriteLine(line);
            _said = line;
        }
    }
}
