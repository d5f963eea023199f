using System.Collections.Concurrent;
using FlameEdge.Diagnostics;
using Microsoft.Extensions.Hosting;

namespace FlameEdge.View.Devices;

/// <summary>Holds the newest state of every device.</summary>
/// <param name="log">Receives warnings for the user.</param>
internal sealed class DeviceBoard(FlameEdgeClient client, TextWriter log, TimeProvider time) : BackgroundService
{
    /// <summary>The maximum number of devices on the page.</summary>
    public const int MaxDevices = 5000;

    private static readonly TimeSpan s_pause = TimeSpan.FromSeconds(2);
    private readonly ConcurrentDictionary<string, LiveDevice> _devices = new(StringComparer.Ordinal);
    private string? _lastLogged;
    private long _version;

    /// <summary>A counter that increases with each change; 0 before the first one.</summary>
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
                // Tries again, because the broker may become reachable or grant access later.
                LogOnce(error.Message);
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
        else if (_devices.ContainsKey(id) || _devices.Count < MaxDevices)
        {
            _devices[id] = device;
        }
        else
        {
            LogOnce($"The dashboard shows the first {MaxDevices} devices. There are more.");
            return;
        }

        Interlocked.Increment(ref _version);
    }

    // Skips a repeated line, because every retry would log it again.
    private void LogOnce(string line)
    {
        if (line != _lastLogged)
        {
            log.WriteLine(line);
            _lastLogged = line;
        }
    }
}
