using System.Security.Cryptography;
using System.Text;
using FlameEdge.Channels;
using FlameEdge.Files;
using FlameEdge.Live;
using FlameEdge.Live.Journal;
using FlameEdge.Live.Running;
using FlameEdge.Waiting;

namespace FlameEdge.Client.Devices;

/// <summary>Reads one agent's journal through the broker. After a lost message it asks again from that place.</summary>
/// <param name="source">The device; <c>all</c> of the dataset <c>all</c> for the whole agent.</param>
/// <param name="timeout">The longest wait for the next page.</param>
internal sealed class JournalReader(ILiveBoard live, DeviceId source, TimeSpan timeout, TimeProvider time)
{
    /// <summary>More entries than any journal holds.</summary>
    public const int All = 1_000_000;

    private const int FirstOfNews = 8;
    private static readonly TimeSpan s_askAgain = TimeSpan.FromSeconds(2);

    private readonly string _mark = Convert.ToHexStringLower(RandomNumberGenerator.GetBytes(6));
    private readonly List<JournalEntry> _entries = [];
    private readonly Wakeup _received = new();
    private volatile Place _place = new(null, 0, Follows: false);
    private string? _problem;
    private bool _isRefused;

    /// <summary>The number of a known entry. The reading ends with the page that reaches it. Null to read the whole period.</summary>
    public long? Known { get; init; }

    /// <summary>Reads the newest entries of a period. Call it only once.</summary>
    /// <exception cref="Diagnostics.ChannelException">The broker does not let this program ask or read.</exception>
    public async Task<JournalReading> ReadAsync(TimeSpan length, int most, CancellationToken cancellationToken)
    {
        using var deadline = new Deadline(timeout, time, cancellationToken);
        var hasEnded = false;
        try
        {
            // Subscribes before it sends the command.
            await TaskGroup.RunAsync(
                deadline.Token,
                async token => hasEnded = await ListenAsync(deadline, most, token),
                token => AskAsync(length, most, token)
            );
        }
        catch (OperationCanceledException) when (deadline.IsOver)
        {
            // The code below reports the timeout.
        }

        cancellationToken.ThrowIfCancellationRequested();
        var part = _entries.Count == 0 ? string.Empty : $" after its newest {_entries.Count} entries";
        return new(source.Agent.Value, _entries)
        {
            Problem = hasEnded
                ? _problem
                : $"did not answer within {timeout.TotalSeconds:0.#} s{part}; check that it runs and has a monitor",
            HasMore = hasEnded && _place.Before is not null,
            IsAnswered = hasEnded && !_isRefused,
        };
    }

    private async Task<bool> ListenAsync(Deadline deadline, int most, CancellationToken cancellationToken)
    {
        await foreach (var message in live.WatchAsync(source.Agent, [LiveKind.History, LiveKind.Refusal], cancellationToken))
        {
            if (RefusalOf(message) is { } why and not JournalReplies.Busy)
            {
                _problem = $"sends no journal: {why}";
                _isRefused = true;
                return true;
            }

            if (NextPageOf(message) is { } page)
            {
                deadline.Restart(timeout);
                Take(page);
                if (page.Next is null || _entries.Count >= most || (_entries is [.., var oldest] && oldest.Number <= Known))
                {
                    return true;
                }

                _received.Send();
            }
        }

        return false;
    }

    private void Take(JournalPage page)
    {
        _entries.AddRange(page.Journal.OfType<JournalEntry>());
        _place = new(page.Next, _entries.Count, page.Follows);
        if (page.LostUntil is { } until)
        {
            _problem ??= FormattableString.Invariant(
                $"lacks entries from before {until.UtcDateTime:yyyy-MM-dd HH:mm} UTC, because its journal was full or a file was damaged"
            );
        }
    }

    private string? RefusalOf(LiveMessage message) =>
        message.Topic.Kind == LiveKind.Refusal
        && LiveJson.Default.LiveRefusal.TryRead(message.Payload.Span) is { Command: { } command } refusal
        && command.EndsWith(_mark, StringComparison.Ordinal)
            ? refusal.Why
            : null;

    private JournalPage? NextPageOf(LiveMessage message) =>
        message.Topic == source.Topic(LiveKind.History)
        && JournalJson.Default.JournalPage.TryRead(message.Payload.Span) is { } page
        && page.Id == _mark
        && page.Before == _place.Before
        && !(page.Next >= page.Before)
            ? page
            : null;

    // The agent ignores a command while it still sends pages with the same mark, so a slow line carries no page twice.
    private async Task AskAsync(TimeSpan length, int most, CancellationToken cancellationToken)
    {
        while (true)
        {
            var place = _place;

            // A known entry is usually among the newest few.
            var wanted = Known is null ? most - place.Count : Math.Min(most - place.Count, Math.Max(FirstOfNews, 4 * place.Count));
            var request = new JournalRequest(length, _mark)
            {
                Before = place.Before,
                Most = Math.Clamp(wanted, 1, JournalRequest.MaxEntries),
            };
            await live.PostAsync(source.Topic(LiveKind.Command), Encoding.UTF8.GetBytes(request.Text), cancellationToken);
            bool hasPage;
            do
            {
                hasPage = await _received.WaitAsync(s_askAgain, time, cancellationToken);
            } while (hasPage && (_place.Follows || _place == place));
        }
    }

    private sealed record Place(long? Before, int Count, bool Follows);
}
