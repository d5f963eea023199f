using FlameEdge.Collaborative.Live;
using FlameEdge.Models;

namespace FlameEdge.Benchmarks.Canoe;

/// <summary>A neighbour of the measured site.</summary>
/// <param name="Ahead">How many rows of the file it is ahead.</param>
/// <param name="Part">Which part of the odd rows it has, from 0.</param>
/// <param name="Of">Of how many parts.</param>
internal sealed record Neighbour(int Ahead, int Part = 0, int Of = 1)
{
    /// <summary>True where its labels are drawn at random.</summary>
    public bool IsWrong { get; init; }

    /// <summary>True where it learns all classes equally often, whatever their mix is at the time.</summary>
    public bool IsBalanced { get; init; }
}

/// <summary>A neighbour while it learns.</summary>
/// <param name="neighbour">Who it is.</param>
/// <param name="stream">The whole file.</param>
/// <param name="site">Its site.</param>
/// <param name="seed">For what it draws.</param>
/// <param name="labelled">The share of its rows that get a label, in (0, 1].</param>
internal sealed class LiveNeighbour(Neighbour neighbour, LabelledStream stream, PlayedSite site, int seed, double labelled)
{
    private const int Batch = LatePlay.Batch;
    private const int Remembered = 100;
    private readonly LabelledStream _rows = stream.Half(1).Part(neighbour.Part, neighbour.Of);
    private readonly List<int>[] _recent = [.. stream.Classes.Select(static _ => new List<int>())];
    private readonly List<int> _waiting = [];
    private readonly PortableRandom _random = new((ulong)seed, 5);
    private readonly List<(Naming, long)> _named = [];
    private int _seen;

    /// <summary>Its name.</summary>
    public string Name => site.Name;

    /// <summary>The site.</summary>
    public PlayedSite Site => site;

    /// <summary>Learns what has a label by the time at which the measured site's labels reach this row.</summary>
    public void LearnUntil(int row)
    {
        var until = Math.Min(_rows.Labels.Length, (row + (neighbour.Ahead / 2)) / neighbour.Of);
        for (; _seen < until; _seen++)
        {
            _named.Add((site.See(_rows.Rows[_seen]), site.Live.Rows));
            if (LatePlay.IsLabelled(_seen, seed, labelled))
            {
                _waiting.Add(_seen);
            }

            if (_waiting.Count == Batch)
            {
                Learn([.. _waiting]);
                _waiting.Clear();
            }
        }
    }

    private void Learn(int[] taken)
    {
        if (neighbour.IsBalanced)
        {
            foreach (var row in taken)
            {
                var like = _recent[_rows.Labels[row]];
                like.Add(row);
                like.RemoveRange(0, Math.Max(0, like.Count - Remembered));
            }

            List<int>[] present = [.. _recent.Where(static like => like.Count > 0)];
            taken = [.. taken.Select(_ => present[_random.Below(present.Length)]).Select(like => like[_random.Below(like.Count)])];
        }

        int[] labels = [.. taken.Select(row => neighbour.IsWrong ? _random.Below(_rows.Classes.Count) : _rows.Labels[row])];
        site.Learn(_rows.Samples(taken), labels, [.. taken.Select(row => _named[row])]);
    }
}
