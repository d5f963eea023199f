using System.Text.Json.Nodes;
using FlameEdge.Channels;
using FlameEdge.Telemetry.Payloads.Sparkplug;
using FlameEdge.Topology;

namespace FlameEdge.Cli.Searching;

/// <summary>The Sparkplug nodes that send data, but whose birth a search has not heard. Thread-safe.</summary>
internal sealed class UnbornNodes(ICommandSender commands, TimeProvider time)
{
    private readonly Lock _gate = new();
    private readonly SparkplugSenders _senders = new([], label: null);
    private readonly RebirthRequests _requests = new(commands, time);

    /// <summary>Takes any message of the search.</summary>
    public void Add(TopicMessage message)
    {
        if (SparkplugTopic.Of(message.Topic) is not { Kind: not ("NCMD" or "DCMD") } topic)
        {
            return;
        }

        _requests.NoteMessage(message.Topic);
        lock (_gate)
        {
            var sender = _senders.Of(topic);
            if (!topic.IsData)
            {
                // The search needs one birth only, and a dead sender begins with a new one.
                foreach (var ended in topic.Device is null ? _senders.OfNode(topic) : [sender])
                {
                    ended.Need = BirthNeed.None;
                }

                if (topic.IsBirth)
                {
                    sender.Learn(new()); // The survey keeps the metrics.
                }
            }
            else if (sender is { IsBorn: false, Need: not BirthNeed.Unread } && SparkplugMessage.Read(message.Payload.Span) is { } data)
            {
                sender.Raise(data.Metrics.Exists(sender.IsUnknown) ? BirthNeed.Unread : BirthNeed.Incomplete);
            }
        }
    }

    /// <summary>Asks the nodes for a rebirth until it is cancelled.</summary>
    public async Task AskAsync(CancellationToken cancellationToken)
    {
        while (true)
        {
            await Task.Delay(RebirthRequests.Interval, time, cancellationToken);
            await _requests.AskAsync(With(BirthNeed.Incomplete), cancellationToken);
        }
    }

    /// <summary>A note that names the unread nodes, if there are any. The agent itself reports those of its datasets.</summary>
    public string[] Notes(JsonObject? settings, bool isAsking)
    {
        var filters = RebirthKey.DatasetsOf(settings).Select(static dataset => $"{dataset["filter"]}").ToList();
        var unread = With(BirthNeed.Unread).Where(topic => !filters.Exists(filter => TopicFilter.Matches(filter, topic.Data)));
        var remedy = isAsking
            ? "No rebirth has come yet; check that this login may write their NCMD topics."
            : "Only a birth names their values. Add --rebirth to let watch ask for one, or restart them while it runs.";
        return MissedBirths.Names(unread) is { Length: > 0 } names ? [$"Sparkplug nodes unread: {names}. {remedy}"] : [];
    }

    private List<SparkplugTopic> With(BirthNeed least)
    {
        lock (_gate)
        {
            return [.. _senders.InNeed.Where(sender => sender.Need >= least).Select(static sender => sender.Topic)];
        }
    }
}
