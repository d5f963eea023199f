using System.Security.Cryptography;
using System.Text;
using System.Text.Json;
using System.Text.Json.Serialization.Metadata;
using FlameEdge.Diagnostics;
using FlameEdge.Files;
using FlameEdge.State;
using FlameEdge.Waiting;

namespace FlameEdge.Live.Notifying;

/// <summary>Stores the alarm records and the queues together, so that a kill neither loses nor repeats a message. Thread-safe.</summary>
/// <remarks>A disk failure is logged and does not stop messages.</remarks>
internal sealed class NotifyStore(IStateStore state, Lock gate, AlarmBook book, IReadOnlyList<WebhookQueue> queues, NotifyLog log)
{
    private const string Alarms = "notify_alarms";
    private const string Queues = "notify_queues";
    private const int KeyDigits = 16;
    private readonly AsyncLock _writing = new();
    private readonly Dictionary<(string Collection, string Key), byte[]?> _unwritten = [];
    private int _damaged;

    /// <summary>True while the last write has failed.</summary>
    public bool HasFailed { get; private set; }

    /// <summary>Loads the alarm records and the queues. Call it first.</summary>
    public async Task LoadAsync(CancellationToken cancellationToken)
    {
        try
        {
            foreach (var (key, json) in await state.ListAsync(Alarms, cancellationToken))
            {
                if (queues.Count > 0 && Read(key, json, NotifyJson.Default.AlarmRecord) is { } record)
                {
                    book.Restore(record);
                }
                else
                {
                    _unwritten[(Alarms, key)] = null;
                }
            }

            var stored = await state.ListAsync(Queues, cancellationToken);
            Restore(stored.ToDictionary(static entry => entry.Key, entry => Read(entry.Key, entry.Value, NotifyJson.Default.StoredQueue)));
            foreach (var queue in _damaged > 0 ? queues : [])
            {
                queue.NoteLoss(_damaged);
            }
        }
        catch (StateException error)
        {
            log.LogUnstored(error.Message);
        }
    }

    /// <summary>Writes the changes. It cannot be cancelled, because a server's confirmation must be stored even during a stop.</summary>
    public async Task SaveAsync()
    {
        using var held = await _writing.EnterAsync(CancellationToken.None);
        TakeChanges();
        try
        {
            if (_unwritten.Count > 0)
            {
                await state.CommitAsync([.. _unwritten.Select(static entry => ChangeOf(entry.Key, entry.Value))], CancellationToken.None);
            }

            _unwritten.Clear();
            HasFailed = false;
        }
        catch (StateException error)
        {
            if (!HasFailed)
            {
                log.LogUnstored(error.Message);
            }

            HasFailed = true;
        }
    }

    private static StateChange ChangeOf((string Collection, string Key) place, byte[]? json) =>
        json is null ? new(place.Collection, place.Key, null) : new(place.Collection, place.Key, json);

    // The key is the file, not the address, so that waiting messages go to the new address when the file is corrected.
    private static string KeyOf(string file) => Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(file)))[..KeyDigits];

    private void Restore(Dictionary<string, StoredQueue?> stored)
    {
        // The next write replaces all stored queues in one step.
        foreach (var key in stored.Keys)
        {
            _unwritten[(Queues, key)] = null;
        }

        List<WebhookQueue> unknown = [];
        foreach (var queue in queues)
        {
            // Version 7779a861 made the key of the full path.
            var isKnown = stored.Remove(KeyOf(queue.Settings.Name), out var own) || stored.Remove(KeyOf(queue.Settings.UrlFile), out own);
            if (isKnown && own is { Messages: not null })
            {
                queue.Restore(own);
            }
            else
            {
                unknown.Add(queue);
            }
        }

        HandOver([.. stored.Values.SelectMany(static left => left?.Messages ?? [])], queues.Count == 1 ? queues : unknown);
    }

    // The file of these messages has another name or place. Every webhook gets every alarm, so at worst one gets a message twice.
    private void HandOver(List<Notification> messages, IReadOnlyList<WebhookQueue> heirs)
    {
        if (heirs.Count == 0)
        {
            messages.ForEach(message => log.LogOrphaned(NotificationText.HeadOf(message)));
        }
        else if (messages.Count > 0)
        {
            foreach (var heir in heirs)
            {
                var all = heir.Save().Messages.Concat(messages).DistinctBy(static message => message.Id);
                heir.Restore(heir.Save() with { Messages = [.. all.OrderBy(static message => message.Time)] });
            }
        }
    }

    private void TakeChanges()
    {
        lock (gate)
        {
            foreach (var key in book.Unsaved)
            {
                _unwritten[(Alarms, key)] = book.Find(key) is { } record
                    ? JsonSerializer.SerializeToUtf8Bytes(record, NotifyJson.Default.AlarmRecord)
                    : null;
            }

            book.Unsaved.Clear();
            foreach (var queue in queues.Where(static queue => queue.IsUnsaved))
            {
                _unwritten[(Queues, KeyOf(queue.Settings.Name))] = JsonSerializer.SerializeToUtf8Bytes(
                    queue.Save(),
                    NotifyJson.Default.StoredQueue
                );
                queue.IsUnsaved = false;
            }
        }
    }

    private T? Read<T>(string key, byte[] json, JsonTypeInfo<T> type)
        where T : class
    {
        var value = type.TryRead(json);
        if (value is null)
        {
            log.LogDamaged(key);
            _damaged++;
        }

        return value;
    }
}
