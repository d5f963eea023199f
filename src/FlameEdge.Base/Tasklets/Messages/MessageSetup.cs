using FlameEdge.Channels;
using FlameEdge.Channels.Forms;
using FlameEdge.State;
using FlameEdge.Topology;
using Microsoft.Extensions.Logging;

namespace FlameEdge.Tasklets.Messages;

/// <summary>What a <see cref="MessageChannel"/> needs from its worker.</summary>
internal sealed record MessageSetup
{
    public required IChannel Channel { get; init; }

    /// <summary>Returns the peers of the current plan; null while a fleet has no agent for any worker of the other role.</summary>
    public required Func<IReadOnlyList<WorkerId>?> Peers { get; init; }

    public required MessageForms Forms { get; init; }

    /// <summary>How long a peer may be absent, or may take to accept a message.</summary>
    public required TimeSpan Patience { get; init; }

    /// <summary>Keeps the ends of peers for the worker's next run; null if all workers of the job start together.</summary>
    public required IStateStore? State { get; init; }

    public required TimeProvider Time { get; init; }

    public required ILogger Logger { get; init; }

    /// <summary>Shows a line to people.</summary>
    public required Action<string> Say { get; init; }

    /// <summary>Reports what the worker lacks, for <c>job show</c>. Null means that it lacks nothing.</summary>
    public required Action<string?> Lacks { get; init; }

    public WorkerId Self => Channel.Endpoint.Self;

    public ChannelName Name => Channel.Endpoint.Channel;
}
