using FlameEdge.Topology;

namespace FlameEdge.Channels.InMemory;

/// <summary>The workers that have joined one group of a channel. Its hub's lock guards it.</summary>
internal sealed class MemoryGroup
{
    private readonly Dictionary<RoleName, Dictionary<WorkerId, MemoryChannel>> _byRole = [];

    /// <summary>The present run of a worker; null for none.</summary>
    public MemoryChannel? Find(WorkerId worker) =>
        _byRole.Values.Select(side => side.GetValueOrDefault(worker)).FirstOrDefault(static member => member is not null);

    public void Add(MemoryChannel member)
    {
        var end = member.Endpoint;
        Remove(end.Self);
        (_byRole.GetValueOrDefault(end.Role) ?? (_byRole[end.Role] = []))[end.Self] = member;
    }

    public void Remove(WorkerId worker)
    {
        foreach (var side in _byRole.Values)
        {
            side.Remove(worker);
        }
    }

    /// <summary>
    /// Returns the members that a worker may meet. Members of its own role are skipped, except on a channel among equals.
    /// </summary>
    public IEnumerable<MemoryChannel> Opposite(MemoryChannel member) =>
        _byRole
            .Where(side => side.Key != member.Endpoint.Role || side.Key == member.Endpoint.OtherRole)
            .SelectMany(static side => side.Value.Values)
            .Where(other => other != member);
}
