using System.Globalization;
using System.Security.Cryptography;
using System.Text;
using FlameEdge.Channels;
using FlameEdge.Live.Running;

namespace FlameEdge.Agent.Sites;

/// <summary>The recent requests that have arrived from only one of the two brokers. Not thread-safe.</summary>
internal sealed class SingleRequests(TimeProvider time)
{
    private const int Capacity = 1024;
    private const int HashBytes = 8;

    // After a cut, a bridge and the agent connect to the fleet's broker within minutes of each other.
    private static readonly TimeSpan s_fromFleet = TimeSpan.FromMinutes(10);

    // A command from the site waits at a bridge for the whole cut.
    private static readonly TimeSpan s_fromSite = TimeSpan.FromDays(7);

    private readonly List<(bool IsFromSite, string Hash, long Second)> _known = [];

    /// <summary>Records a request. The oldest one of its broker goes if there are too many.</summary>
    public void Add(LiveMessage request) => Add(request.Site is not null, HashOf(request), time.GetUtcNow().ToUnixTimeSeconds());

    /// <summary>Removes the same request of the other broker. Returns false if there is none.</summary>
    public bool TryTakeTwin(LiveMessage request)
    {
        var now = time.GetUtcNow().ToUnixTimeSeconds();
        _known.RemoveAll(one => Math.Abs(now - one.Second) > (one.IsFromSite ? s_fromSite : s_fromFleet).TotalSeconds);
        var hash = HashOf(request);
        var at = _known.FindIndex(one => one.IsFromSite == (request.Site is null) && one.Hash == hash);
        if (at >= 0)
        {
            _known.RemoveAt(at);
        }

        return at >= 0;
    }

    /// <summary>The requests from the site as text, because the agent may restart before a bridge delivers them.</summary>
    public string Write() =>
        string.Join(
            '\n',
            _known
                .Where(static one => one.IsFromSite)
                .Select(static one => string.Create(CultureInfo.InvariantCulture, $"{one.Hash} {one.Second}"))
        );

    /// <summary>Adds the requests from a text of <see cref="Write"/>. Damaged lines are left out.</summary>
    public void Read(string text)
    {
        foreach (var line in text.Split('\n'))
        {
            if (
                line.Split(' ') is [var hash, var number]
                && long.TryParse(number, NumberStyles.None, CultureInfo.InvariantCulture, out var second)
            )
            {
                Add(isFromSite: true, hash, second);
            }
        }
    }

    private static string HashOf(LiveMessage request)
    {
        var (_, dataset, device, kind) = request.Topic;
        var text = $"{dataset}/{device}/{kind} {SiteRules.TextOf(request)}";
        return Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(text)).AsSpan(0, HashBytes));
    }

    private void Add(bool isFromSite, string hash, long second)
    {
        if (_known.Count(one => one.IsFromSite == isFromSite) == Capacity)
        {
            _known.RemoveAt(_known.FindIndex(one => one.IsFromSite == isFromSite));
        }

        _known.Add((isFromSite, hash, second));
    }
}
