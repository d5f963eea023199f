using System.Text.Json;
using FlameEdge.Diagnostics;
using FlameEdge.Live.Journal;
using FlameEdge.State;

namespace FlameEdge.Live.Notifying;

/// <summary>Sends one message about what a damaged database has cost, however often the program starts. Not thread-safe.</summary>
/// <param name="name">The agent or controller.</param>
/// <param name="loss">Returns what was lost; null for nothing.</param>
internal sealed class LossNotice(string name, Func<string?> loss, Notifier notifier, IStateStore state)
{
    /// <summary>The collection with the text of the last message.</summary>
    public const string Collection = "notify_notices";

    private const string Kind = "loss";
    private string? _sent;

    /// <summary>Sends the message if it is due.</summary>
    /// <param name="journal">Gets an entry; null for none.</param>
    public async Task SendAsync(OwnJournal? journal, CancellationToken cancellationToken)
    {
        if (loss() is not { } text || text == _sent)
        {
            return;
        }

        _sent = text;
        var json = JsonSerializer.SerializeToUtf8Bytes(text, NotifyJson.Default.String);
        try
        {
            var reported = await state.ReadAsync(Collection, Kind, cancellationToken);
            if (!json.AsSpan().SequenceEqual(reported))
            {
                journal?.AddLoss(text);
                await notifier.AnnounceAsync(new(name) { Subject = Kind }, text);
                await state.CommitAsync([new(Collection, Kind, json)], cancellationToken);
            }
        }
        catch (StateException)
        {
            // The next start sends it again.
        }
    }
}
