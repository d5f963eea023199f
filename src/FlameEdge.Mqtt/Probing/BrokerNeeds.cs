using FlameEdge.Mqtt.Connecting;

namespace FlameEdge.Mqtt.Probing;

/// <summary>The features that FlameEdge needs from any broker.</summary>
internal static class BrokerNeeds
{
    /// <summary>Levels and bytes of the longest topics.</summary>
    public const int TopicLevels = 8;

    /// <inheritdoc cref="TopicLevels"/>
    public const int TopicBytes = 256;

    // An agent's configuration may have 64 KiB, and is signed.
    private const int PacketBytes = 66 * 1024;

    // An agent with two jobs needs this number of subscriptions if it uses wildcards.
    private const int Subscriptions = 20;

    // The controller's own subscriptions, with room for its certificate renewal, trials of models, and one tool.
    private const int ControllerSubscriptions = 16;

    // The most that a job's channel costs on one of the controller's connections, with any number of members.
    private const int ChannelSubscriptions = 2;

    /// <summary>Describes the fleet that the broker's limit on subscriptions allows; null if the probe has found no limit.</summary>
    public static string? FleetSizeOf(BrokerFindings found)
    {
        var room = found.Subscriptions - ControllerSubscriptions;

        // If wildcards bring no retained messages, reads by name need room on the control connection, where a job then costs only one.
        var jobs = Math.Max(0, Math.Min(room / ChannelSubscriptions, found.ExactRetained ? room - ReadsByName.MaxSubscriptions : room));
        return found.FewSubscriptions
            ? $"a client may have {found.Subscriptions} subscriptions: {jobs} jobs can run at once, with any number of agents"
            : null;
    }

    /// <summary>Returns each need that a broker does not meet, with its consequence.</summary>
    public static IEnumerable<string> UnmetBy(BrokerFindings found)
    {
        if (!found.RetainedByTopic)
        {
            yield return "it keeps no retained messages: agents cannot find each other, and no job can run";
        }

        if (!found.CarriesLongTopics)
        {
            yield return $"topics with {TopicLevels} levels and {TopicBytes} bytes do not arrive: workers cannot send models";
        }

        if (found.LargestPacketBytes < PacketBytes)
        {
            yield return $"packets above {found.LargestPacketBytes:N0} bytes do not arrive: an agent's configuration may have {PacketBytes:N0}";
        }

        if (found.Subscriptions < Subscriptions)
        {
            yield return $"a client may have {found.Subscriptions} subscriptions: an agent needs up to {Subscriptions}";
        }

        if (found.GrantedQos == 0)
        {
            yield return "it delivers without acknowledgements: on a bad line messages are lost and sent again late";
        }

        if (!found.SpeaksWills)
        {
            yield return "it sends no last will messages: a gateway that fails is noticed after half a minute";
        }
    }
}
