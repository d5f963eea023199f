using System.Text;
using FlameEdge.Channels;
using FlameEdge.Diagnostics;
using FlameEdge.Live.Devices;
using FlameEdge.Live.Journal;
using FlameEdge.Live.People;

namespace FlameEdge.Live.Running;

/// <summary>Passes people's answers and commands to an agent's monitors, and reports what they refuse.</summary>
/// <param name="monitors">Returns the agent's present monitors.</param>
/// <param name="firstTurn">Completes when the monitors have opened their models.</param>
internal sealed class RequestListener(MonitorHost host, Func<IEnumerable<DatasetMonitor>> monitors, Task firstTurn, JournalReplies journal)
{
    /// <summary>The start of the command <c>ping</c>. The agent sends the rest of the command back.</summary>
    public const string Ping = "ping ";

    /// <summary>The bytes that are read of a request. A note that is cut at this length is still too long, so it is refused.</summary>
    public const int LongestRequest = 2048;

    private static readonly TimeSpan s_askAgainAfter = TimeSpan.FromMinutes(1);
    private static readonly LiveKind[] s_kinds = [LiveKind.Command, LiveKind.Answer, LiveKind.HomeAssistant];
    private readonly LateRequests _late = new(host.LastActive, host.Time.GetUtcNow());
    private readonly TaskCompletionSource _listening = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private volatile Action? _confirm;

    /// <summary>Deletes the rows that a dataset has set aside. Returns why it cannot, or null.</summary>
    public Func<string, CancellationToken, Task<string?>> DiscardAsync { get; init; } =
        static (_, _) => Task.FromResult<string?>("this program collects no rows");

    /// <summary>Completes when subscribing has begun, so that later messages are published after the subscription.</summary>
    public Task Listening => _listening.Task;

    /// <summary>Confirms all requests that were passed on or refused so far. Call it when the monitors have stored their effects.</summary>
    public Action? Confirm => _confirm;

    /// <summary>Listens until cancelled.</summary>
    public async Task RunAsync(CancellationToken cancellationToken)
    {
        while (true)
        {
            try
            {
                await using var messages = host
                    .Board.WatchAsync(host.Agent, s_kinds, cancellationToken)
                    .GetAsyncEnumerator(cancellationToken);
                var next = messages.MoveNextAsync();
                _listening.TrySetResult();
                while (await next)
                {
                    await TakeAsync(messages.Current, cancellationToken);
                    _confirm = messages.Current.Confirm ?? _confirm;
                    next = messages.MoveNextAsync();
                }
            }
            catch (ChannelException exception)
            {
                host.Tell($"monitors receive no commands: {exception.Message}");
            }

            await Task.Delay(s_askAgainAfter, host.Time, cancellationToken);
        }
    }

    private async Task TakeAsync(LiveMessage message, CancellationToken cancellationToken)
    {
        if (message.Topic.Kind == LiveKind.HomeAssistant)
        {
            // Home Assistant has started. Some brokers send no retained messages to its subscription.
            foreach (var monitor in message.Payload.Span.SequenceEqual("online"u8) ? monitors() : [])
            {
                monitor.Turns.AnnounceAgain();
            }

            return;
        }

        // A retained command would be obeyed at every start.
        if (message is { IsCopy: true } or { IsRetained: true, Site: null })
        {
            return;
        }

        var isAnswer = message.Topic.Kind == LiveKind.Answer;
        var replier = message.Site is { } site ? host with { Board = site } : host;
        var forbidden = message.Site is null ? null : SiteRules.WhyNot(message);
        if (isAnswer && forbidden is null)
        {
            // An answer waits for the first turn, because it may name a class that only the model knows.
            await firstTurn.WaitAsync(cancellationToken);
        }

        var text = SiteRules.TextOf(message);
        if (forbidden is null && SiteRules.IsPing(message))
        {
            var pong = message.Topic with { Kind = LiveKind.Pong };
            await replier.TryPostAsync(pong, Encoding.UTF8.GetBytes(text[Ping.Length..]), cancellationToken);
            return;
        }

        var (by, bare) = isAnswer ? new SignedCommand(null, text) : SignedCommand.Read(text);
        var isDiscard = !isAnswer && message.Topic.Device == LiveTopic.All && CommandText.WordsOf(bare) is ["discard"];
        var why =
            forbidden is not null ? forbidden
            : by is not null && !PersonName.IsValid(by) ? PersonName.Form
            : !isDiscard ? Pass(message, bare, by)
            : LateRequests.MayBeOld(message) ? "other rows may have been set aside since the command was sent; send it again"
            : await DiscardAsync(message.Topic.Dataset, cancellationToken);
        if (why is not null)
        {
            await replier.RefuseAsync(message.Topic, why, isAnswer ? null : bare, cancellationToken);
        }
    }

    // Returns why the request is refused, or null if it is accepted.
    private string? Pass(LiveMessage message, string text, string? by)
    {
        var topic = message.Topic;
        if (topic.Kind == LiveKind.Command && CommandText.WordsOf(text) is [JournalRequest.Word, ..] words)
        {
            return message.IsLate ? null : journal.Take(topic, words);
        }

        if (monitors().FirstOrDefault(one => one.Terms.Dataset == topic.Dataset) is not { } monitor)
        {
            return $"there is no monitor of '{topic.Dataset}'";
        }

        var now = host.Time.GetUtcNow();
        if (topic.Kind == LiveKind.Answer)
        {
            return monitor.Requests.Answer(topic.Device, _late.Answer(message, text, now));
        }

        var (command, why) = _late.Command(message, text);
        return command is null ? why : monitor.Requests.Command(topic.Device, command, by, _late.EarliestOf(message, now));
    }
}
