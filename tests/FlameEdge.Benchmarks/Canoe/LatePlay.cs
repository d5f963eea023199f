using FlameEdge.Collaborative;

namespace FlameEdge.Benchmarks.Canoe;

/// <summary>How sites learn and help each other.</summary>
internal enum PlayedMethod
{
    /// <summary>Live sites.</summary>
    Live,

    /// <summary>Canoe as on stored streams.</summary>
    Packets,

    /// <summary>Federated averaging.</summary>
    Averaging,
}

/// <summary>Plays a file to a site: it has every second row, names each at once, and gets the labels later.</summary>
/// <param name="stream">The file.</param>
/// <param name="late">How many rows of the file labels come late.</param>
/// <param name="labelled">The share of rows that get a label, in (0, 1].</param>
internal sealed class LatePlay(LabelledStream stream, int late, double labelled = 1)
{
    /// <summary>Rows that are learned together.</summary>
    public const int Batch = 16;

    private readonly LabelledStream _rows = stream.Half(0);

    /// <summary>How live sites learn here.</summary>
    public static CanoeSettings LiveSettings { get; } = CanoeTerms.SettingsOf(new() { IsLive = true }) with { Collaborates = false };

    /// <summary>Whether a row gets a label.</summary>
    public static bool IsLabelled(int row, int seed, double share) =>
        share >= 1 || (((uint)row * 2654435761u) ^ ((uint)seed * 40503u)) % 10007 < share * 10007;

    /// <summary>The share of rows that were named rightly, and the bytes that the site and its neighbours sent.</summary>
    public (double Accuracy, long Bytes) Run(PlayedMethod method, IReadOnlyList<Neighbour> neighbours, int seed)
    {
        var settings =
            method == PlayedMethod.Packets
                ? new CanoeSettings { Collaborates = false }
                : LiveSettings with
                {
                    IsLive = method == PlayedMethod.Live,
                };
        LiveNeighbour[] others =
        [
            .. neighbours.Select(
                (neighbour, index) =>
                    new LiveNeighbour(
                        neighbour,
                        stream,
                        PlayedSite.Make(stream, $"neighbour-{index}", seed, index + 1, settings),
                        seed + index,
                        labelled
                    )
            ),
        ];
        var site = PlayedSite.Make(
            stream,
            "here",
            seed,
            0,
            settings with
            {
                Collaborates = method == PlayedMethod.Packets && others.Length > 0,
            }
        );
        IPlayer player = method switch
        {
            PlayedMethod.Live => new LivePlayer(_rows, site, others),
            PlayedMethod.Packets => new PacketPlayer(_rows, site.Site, others),
            _ => new AveragingPlayer(_rows, site, others),
        };
        return (Play(player, others, seed), player.Bytes);
    }

    /// <summary>Plays the file; gives back the share of rows that were named rightly.</summary>
    public double Play(IPlayer player, IReadOnlyList<LiveNeighbour> others, int seed)
    {
        var waiting = new List<int>();
        var right = 0;
        for (var row = 0; row < _rows.Labels.Length; row++)
        {
            foreach (var other in row % Batch == 0 ? others : [])
            {
                other.LearnUntil(row - (late / 2));
            }

            right += player.Name(row) == _rows.Labels[row] ? 1 : 0;
            if (row - (late / 2) is var told and >= 0 && IsLabelled(told, seed, labelled))
            {
                waiting.Add(told);
            }

            if (waiting.Count == Batch)
            {
                player.Learn([.. waiting]);
                waiting.Clear();
            }
        }

        return (double)right / _rows.Labels.Length;
    }
}
