using FlameEdge.Collaborative.Directory;
using FlameEdge.Collaborative.Live;
using FlameEdge.Collaborative.Messages;
using FlameEdge.Collaborative.Packets;
using FlameEdge.Collaborative.Relative;

namespace FlameEdge.Benchmarks.Canoe;

/// <summary>A live site, to which its neighbours lend models.</summary>
/// <param name="rows">What the site sees.</param>
/// <param name="played">The site.</param>
/// <param name="others">Its neighbours.</param>
internal sealed class LivePlayer(LabelledStream rows, PlayedSite played, IReadOnlyList<LiveNeighbour> others) : IPlayer
{
    // Names, numbers and heads of a request and of an answer, beside the conditions.
    private const int BytesOfWish = 48;
    private const int BytesOfAnswer = 16;
    private readonly LiveSite _site = played.Live;
    private readonly List<(ClassDemand Demand, IReadOnlyList<string> Excluded)> _open = [];
    private readonly string[] _names = [.. others.Select(static other => other.Name)];
    private readonly (Naming Naming, long Row)[] _named = new (Naming, long)[rows.Labels.Length];

    /// <inheritdoc/>
    public long Bytes { get; private set; }

    /// <summary>What the site made of a row.</summary>
    public Naming Of(int row) => _named[row].Naming;

    /// <inheritdoc/>
    public int Name(int row)
    {
        var naming = played.See(rows.Rows[row]);
        _named[row] = (naming, _site.Rows);
        if (_site.Ask(_names) is { } asked)
        {
            var lent = others[Array.IndexOf(_names, asked.Helper)].Site.Live.Lend(asked.Wish);
            Bytes +=
                BytesOfWish
                + asked.Wish.Conditions.Means.Count
                + BytesOfAnswer
                + (lent is null ? 0 : PacketWriter.Write(lent.Model).Length + lent.Conditions.Means.Count);
            _site.Receive(asked.Helper, lent, _names.Length);
        }

        if (row % LatePlay.Batch == 0 && played.Relative is { } relative)
        {
            Borrow(relative);
        }

        return naming.Class;
    }

    /// <inheritdoc/>
    public void Learn(int[] taken) =>
        played.Learn(rows.Samples(taken), [.. taken.Select(row => rows.Labels[row])], [.. taken.Select(row => _named[row])]);

    // Requests stay open until a neighbour has enough rows.
    private void Borrow(RelativeSpecialists relative)
    {
        foreach (var wanted in relative.TakeDemands(rows.Classes.Count))
        {
            _open.RemoveAll(older => older.Demand.LabelId == wanted.Demand.LabelId);
            _open.Add(wanted);
        }

        foreach (var (demand, excluded) in _open.ToList())
        {
            var request = played.Site.Request([demand], excluded);
            foreach (var other in others.Where(other => !excluded.Contains(other.Name) && Covers(other.Site, demand)))
            {
                if (other.Site.Relative?.Help(request, []) is { } packet)
                {
                    Bytes += RequestMessage.Write(request).Length + BytesOfAnswer + packet.Length;
                    relative.Deliver(packet, other.Name, []);
                    relative.Review();
                    _open.Remove((demand, excluded));
                    break;
                }
            }
        }
    }

    private static bool Covers(PlayedSite helper, ClassDemand demand) =>
        helper.Site.Record().Classes.Any(known => known.LabelId == demand.LabelId && RelativeHelp.Covers(known, demand));
}
