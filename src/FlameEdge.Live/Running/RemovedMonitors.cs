using FlameEdge.Channels;
using FlameEdge.Live.Devices;
using FlameEdge.Live.Journal;
using FlameEdge.Live.Samples;

namespace FlameEdge.Live.Running;

/// <summary>Ends the alarms of monitors that are not configured any more, at the broker and in the journal.</summary>
internal sealed class RemovedMonitors(MonitorHost host, MonitorStore store, AgentJournal journal)
{
    /// <param name="known">The stored devices of all datasets.</param>
    /// <param name="datasets">The stored states of all datasets.</param>
    /// <param name="kept">The datasets that still have a monitor.</param>
    public async Task ClearAsync(
        IReadOnlyList<DeviceMemory> known,
        Dictionary<string, DatasetMemory> datasets,
        IEnumerable<string> kept,
        CancellationToken cancellationToken
    )
    {
        var posted = known.Where(static memory => memory.IsPosted).ToLookup(static memory => memory.Dataset, StringComparer.Ordinal);
        foreach (var dataset in posted.Select(static devices => devices.Key).Union(datasets.Keys).Except(kept))
        {
            List<DeviceMemory> devices = [.. posted[dataset]];
            foreach (var level in devices.Select(static memory => memory.Level).Append(LiveTopic.All).Distinct())
            {
                foreach (var kind in DevicePosts.RetainedKinds(devices.Exists(static memory => memory.IsAnnounced)))
                {
                    await host.TryPostAsync(new(host.Agent, dataset, level, kind), null, cancellationToken);
                }
            }

            Record(dataset, devices, datasets.GetValueOrDefault(dataset)?.Alarm);
            var cleared = devices.Select(static memory => memory.Unposted());
            store.Add(dataset, DatasetMemory.Empty);
            await store.SaveAsync(dataset, [.. cleared.Select(static memory => (memory.Level, (DeviceMemory?)memory))], cancellationToken);
            await store.CopyAsync(int.MaxValue, cancellationToken);

            // Without a monitor, raw samples would never expire.
            await new SampleStore(host.State, dataset).RemoveAsync(static _ => true, cancellationToken);
        }
    }

    private void Record(string dataset, List<DeviceMemory> devices, LiveAlarm? ofDataset)
    {
        var entries = new DatasetJournal(dataset, host.Time);
        foreach (var device in devices)
        {
            var closed = device.Incident?.Shown is { IsOpen: true } open ? open with { State = LiveIncident.Closed } : null;
            foreach (var cause in (device.Alarm ?? device.IncidentLimit?.Cause)?.Causes ?? [])
            {
                entries
                    .Of(device.Level, WatchedDevice.ShownOf(device.GivenName ?? device.Name, dataset))
                    .Add(AlarmEvent.Ended(cause, LiveAlarmEnd.Unwatched) with { Incident = closed });
            }
        }

        entries.Of(LiveTopic.All, dataset).Remove(ofDataset?.Causes ?? [], "the dataset has no monitor any more");
        journal.Add(entries.Take());
    }
}
