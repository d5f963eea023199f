using FlameEdge.Channels;

namespace FlameEdge.Agent;

/// <summary>Finds the channels that a worker has joined, and on which it has seen none of its peers for a while.</summary>
internal sealed class LonelyChannels(TimeProvider time)
{
    // Workers start at different times, and a lost presence is repaired within this time.
    private static readonly TimeSpan s_patience = TimeSpan.FromSeconds(30);

    private Dictionary<string, long> _since = [];
    private string[]? _names;

    /// <summary>The names of these channels; null for none. It stays the same object until they change.</summary>
    /// <param name="channels">The worker's open channels. Call it about once a second.</param>
    public IReadOnlyList<string>? Among(IEnumerable<IChannel> channels)
    {
        var now = time.GetTimestamp();
        _since = channels
            .Where(IsAlone)
            .Select(static channel => channel.Endpoint.Channel.Value)
            .ToDictionary(static name => name, name => _since.GetValueOrDefault(name, now));
        string[] names = [.. _since.Where(one => time.GetElapsedTime(one.Value, now) >= s_patience).Select(static one => one.Key)];
        if (!names.SequenceEqual(_names ?? []))
        {
            _names = names.Length > 0 ? names : null;
        }

        return _names;
    }

    private static bool IsAlone(IChannel channel) =>
        channel is IPlacedChannel { IsJoined: true } && channel is { Endpoint: { Wanted: null, Placement.Count: > 0 }, Peers.Count: 0 };
}
