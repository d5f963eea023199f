using FlameEdge.Models.Telemetry;

namespace FlameEdge.Telemetry.Payloads.Sparkplug;

/// <summary>Decides whether the last known birth of a sender still explains its data.</summary>
/// <remarks>A data message names neither its birth nor its session, so only gaps and contradictions show a missed birth.</remarks>
internal sealed class BirthCheck(TelemetrySettings settings, SparkplugSenders senders)
{
    // A node and its devices share one counter. A filter that leaves out some of their topics causes gaps by itself.
    private readonly bool _seesWholeNodes =
        settings.Filter.Split('/') is [_, "#"] or [_, _, "#"] or [_, _, "+", "#"] or [_, _, "+", _, "#"];

    /// <summary>What the owner can do about a missed birth.</summary>
    public string Remedy => MissedBirths.Remedy(settings.Rebirth);

    /// <summary>Checks the sequence number of a message other than a node's birth or death, and returns the node's session.</summary>
    public SparkplugSession Count(SparkplugTopic topic, SparkplugMessage? message)
    {
        var session = senders.SessionOf(topic);
        session.Count(message, _seesWholeNodes);
        return session;
    }

    /// <summary>Returns the sender of a data message, without the aliases that must not be used.</summary>
    public SparkplugSender SenderOf(SparkplugTopic topic, SparkplugMessage data, PayloadFaults faults)
    {
        var session = Count(topic, data);
        var sender = senders.Of(topic);

        // After a restart, seq can fit by chance.
        var mayBeOutdated = sender.BreaksAtBirth is { } known ? known != session.Breaks : session.Breaks > 0 || settings.Rebirth;
        if (session.IsInDoubt && sender.Misfit(data.Metrics) is { } alias)
        {
            ForgetNode(topic, alias, faults);
        }
        else if (mayBeOutdated && settings.Rebirth && sender.HasAliases)
        {
            sender.Forget();
        }
        else if (mayBeOutdated && sender.HasAliases && sender.Need < BirthNeed.InDoubt && HasBareAlias(sender, data))
        {
            sender.Raise(BirthNeed.InDoubt);
            faults.Warn(
                $"doubt of {topic.NodeName}",
                $"the agent may have missed messages of {ReceivedText.QuoteWhole(topic.NodeName)}, so this node is in doubt. "
                    + $"If its aliases have changed, its values get the wrong names. {Remedy}"
            );
        }

        sender.Raise(mayBeOutdated ? BirthNeed.Incomplete : BirthNeed.None);
        return sender;
    }

    private static bool HasBareAlias(SparkplugSender sender, SparkplugMessage data) =>
        sender.Named(data.Metrics).Any(static named => named.Metric is { Name: null, Alias: not null });

    private void ForgetNode(SparkplugTopic topic, ulong alias, PayloadFaults faults)
    {
        faults.Warn(
            $"aliases of {topic.NodeName}",
            $"the alias {alias} of {ReceivedText.QuoteWhole(topic.Name)} does not fit its last known birth, so the agent has missed "
                + $"a newer one. It forgets all aliases of this node. {Remedy}"
        );
        foreach (var ended in senders.OfNode(topic))
        {
            ended.Forget();
        }
    }
}
