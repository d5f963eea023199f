using FlameEdge.Channels;
using FlameEdge.Topology;

namespace FlameEdge.Control.Jobs.Standby;

/// <summary>The reserved names in the topics of a fleet with a standby.</summary>
internal static class StandbyTopics
{
    /// <summary>Takes the place of the job in the topics of copies. No job can have this name.</summary>
    public static readonly JobId Copies = new("_controllers");

    /// <summary>The topic on which the active controller repeats its birth message for tools. Only controllers may write to it.</summary>
    public static readonly BulletinTopic Active = BulletinTopic.OfFleet(new AgentId("_active"), BulletinKind.Birth);
}
