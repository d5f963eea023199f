using FlameEdge.Diagnostics;
using FlameEdge.Topology;

namespace FlameEdge.Channels.InMemory;

/// <summary>Connects the in-memory channels of a process. Thread-safe.</summary>
internal sealed class MemoryHub
{
    private readonly Lock _gate = new();
    private readonly Dictionary<(JobId Job, ChannelName Channel, GroupName Group), MemoryGroup> _groups = [];

    /// <summary>Adds a worker to its group, in place of any older run. The worker and its peers then see each other.</summary>
    internal void Join(MemoryChannel newcomer)
    {
        lock (_gate)
        {
            var members = MembersOf(newcomer.Endpoint);
            if (members.Find(newcomer.Endpoint.Self) is { } former && former != newcomer)
            {
                if (former.Endpoint.Incarnation > newcomer.Endpoint.Incarnation)
                {
                    throw new ChannelException(
                        $"worker {newcomer.Endpoint.Self} joins {newcomer.Endpoint.Channel} "
                            + $"as run {newcomer.Endpoint.Incarnation} "
                            + $"while run {former.Endpoint.Incarnation} is there; stop the older process"
                    )
                    {
                        Fault = ChannelFault.Fenced,
                    };
                }

                former.Fence();
            }

            members.Add(newcomer);
            foreach (var member in members.Opposite(newcomer))
            {
                member.Meet(newcomer);
                newcomer.Meet(member);
            }
        }
    }

    /// <summary>Waits for a running <see cref="Join"/>, in which one of two workers may not yet have met the other.</summary>
    internal void WaitForJoin()
    {
        _gate.Enter();
        _gate.Exit();
    }

    /// <summary>Announces the present peers to a member whose placement has changed.</summary>
    internal void Introduce(MemoryChannel member)
    {
        lock (_gate)
        {
            var members = MembersOf(member.Endpoint);
            if (members.Find(member.Endpoint.Self) != member)
            {
                return;
            }

            foreach (var other in members.Opposite(member))
            {
                member.Meet(other);
            }
        }
    }

    /// <summary>Removes a worker from its group, unless a newer run has replaced it.</summary>
    internal void Leave(MemoryChannel leaver)
    {
        lock (_gate)
        {
            var members = MembersOf(leaver.Endpoint);
            if (members.Find(leaver.Endpoint.Self) != leaver)
            {
                return;
            }

            members.Remove(leaver.Endpoint.Self);
            foreach (var member in members.Opposite(leaver))
            {
                member.Part(leaver);
            }
        }
    }

    private MemoryGroup MembersOf(ChannelEndpoint endpoint)
    {
        var key = (endpoint.Job, endpoint.Channel, endpoint.Group);
        if (!_groups.TryGetValue(key, out var members))
        {
            _groups[key] = members = new();
        }

        return members;
    }
}
