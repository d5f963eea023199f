using System.Runtime.InteropServices;
using System.Text.Json;
using FlameEdge.Files;
using FlameEdge.Live.Devices;
using FlameEdge.Live.Journal;
using FlameEdge.State;
using FlameEdge.Telemetry;

namespace FlameEdge.Live.Running;

/// <summary>Stores the state of an agent's watched devices. Not thread-safe.</summary>
/// <remarks>Each device also has a copy in a file beside the database, which replaces a lost state.</remarks>
/// <param name="journal">Its new entries are committed together with the states; null for none.</param>
internal sealed class MonitorStore(IStateStore state, AgentJournal? journal = null)
{
    /// <summary>The collection that holds the copies.</summary>
    public const string Copies = "live_devices";

    /// <summary>The collection that holds the state of the daily checks. It has no copy.</summary>
    public const string Checks = "live_checks";

    /// <summary>The collection that holds the state of each dataset as a whole.</summary>
    public const string Datasets = "live_datasets";

    /// <summary>The collection that holds the marks of <see cref="HeldReceipts"/>, by dataset.</summary>
    public const string Marks = "live_marks";

    private const string Collection = "live";

    private readonly Dictionary<string, StateChange> _unsaved = new(StringComparer.Ordinal);

    // Device states that were stored after their copy was last compared.
    private readonly Dictionary<string, DeviceMemory> _uncopied = new(StringComparer.Ordinal);

    /// <summary>Loads the stored states of all devices. One with a damaged state starts anew, so that its silence is noticed.</summary>
    public async Task<IReadOnlyList<DeviceMemory>> LoadAsync(CancellationToken cancellationToken)
    {
        var entries = (await state.ListAsync(Collection, cancellationToken)).Concat(await state.ListAsync(Copies, cancellationToken));
        var checks = (await state.ListAsync(Checks, cancellationToken)).ToDictionary(StringComparer.Ordinal);
        return
        [
            .. from device in entries.GroupBy(static entry => entry.Key, static entry => Read(entry.Value), StringComparer.Ordinal)
            from memory in device.Append(Blank(device.Key)).OfType<DeviceMemory>().Take(1)
            let json = checks.GetValueOrDefault(device.Key)
            select memory with
            {
                Checks = json is null ? null : DeviceJson.Default.ByteArray.TryRead(json),
            },
        ];
    }

    /// <summary>Loads the stored states of the datasets as a whole, by name.</summary>
    public async Task<Dictionary<string, DatasetMemory>> LoadDatasetsAsync(CancellationToken cancellationToken) =>
        (await state.ListAsync(Datasets, cancellationToken)).ToDictionary(
            static entry => entry.Key,
            static entry => DeviceJson.Default.DatasetMemory.TryRead(entry.Value) ?? DatasetMemory.Empty,
            StringComparer.Ordinal
        );

    /// <summary>Adds the state of a dataset as a whole to the next <see cref="SaveAsync"/> that succeeds.</summary>
    public void Add(string dataset, DatasetMemory memory)
    {
        var change = new StateChange(Datasets, dataset, JsonSerializer.SerializeToUtf8Bytes(memory, DeviceJson.Default.DatasetMemory));
        _unsaved[dataset] = memory == DatasetMemory.Empty ? change with { Document = null } : change;
    }

    /// <summary>Loads the marks of each dataset that has some.</summary>
    public async Task<Dictionary<string, ulong[]>> LoadMarksAsync(CancellationToken cancellationToken) =>
        (await state.ListAsync(Marks, cancellationToken)).ToDictionary(
            static entry => entry.Key,
            static entry => MemoryMarshal.Cast<byte, ulong>(DeviceJson.Default.ByteArray.TryRead(entry.Value)).ToArray(),
            StringComparer.Ordinal
        );

    /// <summary>Adds a dataset's marks to the next <see cref="SaveAsync"/> that succeeds. An empty list deletes them.</summary>
    public void Add(string dataset, ulong[] marks)
    {
        var json = JsonSerializer.SerializeToUtf8Bytes(MemoryMarshal.AsBytes(marks.AsSpan()).ToArray(), DeviceJson.Default.ByteArray);
        var change = new StateChange(Marks, dataset, json);
        _unsaved[$"{Marks} {dataset}"] = marks.Length == 0 ? change with { Document = null } : change;
    }

    /// <summary>Stores the changed device states; null deletes a device. <see cref="CopyAsync"/> writes the copies.</summary>
    public async Task SaveAsync(
        string dataset,
        IReadOnlyList<(string Level, DeviceMemory? Memory)> memories,
        CancellationToken cancellationToken
    )
    {
        var changes = new List<StateChange>(_unsaved.Values);
        foreach (var (level, memory) in memories)
        {
            var key = $"{dataset}.{level}";
            if (memory is null)
            {
                _uncopied.Remove(key);
                changes.AddRange(new StateChange(Collection, key, null), new StateChange(Copies, key, null, IsManifest: true));
                changes.Add(new(Checks, key, null));
            }
            else
            {
                _uncopied[key] = memory with { Checks = null };
                changes.Add(new(Collection, key, Write(memory)));
                if (memory.Checks is { } checks)
                {
                    changes.Add(new(Checks, key, JsonSerializer.SerializeToUtf8Bytes(checks, DeviceJson.Default.ByteArray)));
                }
            }
        }

        await (journal?.CommitAsync(changes, cancellationToken) ?? state.CommitAsync(changes, cancellationToken));
        _unsaved.Clear();
    }

    /// <summary>Corrects the stored times of this run. No monitor may run meanwhile.</summary>
    /// <param name="watched">The datasets that had a monitor.</param>
    public async Task CorrectAsync(ClockJump jump, IReadOnlyCollection<string> watched, CancellationToken cancellationToken)
    {
        foreach (var (dataset, memory) in await LoadDatasetsAsync(cancellationToken))
        {
            Add(dataset, jump.Correct(memory, DeviceJson.Default.DatasetMemory));
        }

        var known = (await LoadAsync(cancellationToken)).ToLookup(static memory => memory.Dataset, StringComparer.Ordinal);
        foreach (var dataset in watched)
        {
            await SaveAsync(dataset, [.. known[dataset].Select(memory => (memory.Level, Corrected(memory)))], cancellationToken);
        }

        // The end of a pause may be weeks ahead. It was just stored by the wrong clock.
        DeviceMemory? Corrected(DeviceMemory memory) =>
            jump.Correct(memory, DeviceJson.Default.DeviceMemory) with
            {
                Paused = memory.Paused + jump.By,
            };
    }

    /// <summary>Writes copies that are outdated.</summary>
    /// <param name="most">The largest number of copies to write. Further ones wait for the next call.</param>
    public async Task CopyAsync(int most, CancellationToken cancellationToken)
    {
        var changes = new List<StateChange>();
        foreach (var (key, memory) in _uncopied.ToList().TakeWhile(_ => changes.Count < most))
        {
            var json = await state.ReadAsync(Copies, key, cancellationToken);
            if (json is null || Read(json) is not { } copy || DeviceCopies.IsOutdated(copy, memory))
            {
                changes.Add(new(Copies, key, Write(DeviceCopies.Of(memory)), IsManifest: true));
            }
            else
            {
                _uncopied.Remove(key);
            }
        }

        if (changes.Count > 0)
        {
            await state.CommitAsync(changes, cancellationToken);
            changes.ForEach(change => _uncopied.Remove(change.Key));
        }
    }

    private static DeviceMemory? Blank(string key) =>
        key.Split('.') is [var dataset, var level] && DeviceName.StandInFor(level) is var name
            ? new()
            {
                Name = name,
                OwnLevel = level == DeviceName.LevelOf(name) ? null : level,
                Dataset = dataset,

                // Its topics are not known, so no filter counts as having excluded it.
                Scope = [],
            }
            : null;

    private static byte[] Write(DeviceMemory memory) => JsonSerializer.SerializeToUtf8Bytes(memory, DeviceJson.Default.DeviceMemory);

    private static DeviceMemory? Read(byte[] json) => DeviceJson.Default.DeviceMemory.TryRead(json);
}
