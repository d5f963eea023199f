using FlameEdge.Topology;

namespace FlameEdge.Channels;

/// <summary>A channel on which a message may take long, and which shows that it is arriving.</summary>
internal interface ISlowChannel
{
    /// <summary>The bytes of a peer's large messages so far, and of any slow packet that they may be waiting behind.</summary>
    long ProgressOf(WorkerId peer);
}
