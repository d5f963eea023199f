using FlameEdge.JobFile.Reading;
using FlameEdge.Topology;

namespace FlameEdge.JobFile.Checks;

/// <summary>
/// Looks up roles and channels by name, and the channels of each role. If two have the same name, the first is kept and the second is
/// reported.
/// </summary>
internal sealed class GraphIndex
{
    private readonly Dictionary<string, RoleDraft> _roles = new(StringComparer.Ordinal);
    private readonly Dictionary<string, ChannelDraft> _channels = new(StringComparer.Ordinal);
    private readonly Dictionary<string, HashSet<string>> _groups = new(StringComparer.Ordinal);

    public GraphIndex(JobDraft job, SpecProblems problems)
    {
        Job = job;
        Problems = problems;
        foreach (var role in job.Roles.Where(role => !_roles.TryAdd(role.Name.Value, role)))
        {
            problems.Add(role.Name.Node, $"two roles are named '{role.Name.Value}'; rename one of them");
        }

        foreach (var channel in job.Channels.Where(channel => !_channels.TryAdd(channel.Name.Value, channel)))
        {
            problems.Add(channel.Name.Node, $"two channels are named '{channel.Name.Value}'; rename one of them");
        }
    }

    public JobDraft Job { get; }

    public SpecProblems Problems { get; }

    public IReadOnlyCollection<RoleDraft> Roles => _roles.Values;

    public IReadOnlyCollection<ChannelDraft> Channels => _channels.Values;

    public IEnumerable<string> RoleNames => _roles.Keys;

    public IEnumerable<string> ChannelNames => _channels.Keys;

    public RoleDraft? Role(string name) => _roles.GetValueOrDefault(name);

    public ChannelDraft? Channel(string name) => _channels.GetValueOrDefault(name);

    /// <summary>The channels whose pair holds the role, in the order of the file.</summary>
    public IReadOnlyList<ChannelDraft> ChannelsOf(RoleDraft role) =>
        [.. Channels.Where(channel => channel.Pair.Any(end => end.Value == role.Name.Value))];

    /// <summary>The allowed groups of a channel. Call this only after the groups that come from labels are known.</summary>
    public HashSet<string> GroupsOf(ChannelDraft channel)
    {
        if (!_groups.TryGetValue(channel.Name.Value, out var allowed))
        {
            allowed = new(channel.Groups.Select(group => group.Value), StringComparer.Ordinal);
            _groups.Add(channel.Name.Value, allowed);
        }

        return allowed;
    }

    /// <summary>The tags a role carries over all its channels.</summary>
    public IEnumerable<string> TagsOf(RoleDraft role) =>
        Channels
            .SelectMany(channel => channel.FunctionTags ?? [])
            .Where(entry => entry.Role.Value == role.Name.Value)
            .SelectMany(entry => entry.Tags)
            .Select(tag => tag.Value);
}
