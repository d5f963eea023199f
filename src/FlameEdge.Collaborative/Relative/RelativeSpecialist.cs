using FlameEdge.Collaborative.Boosting;
using FlameEdge.Collaborative.Networks;
using FlameEdge.Collaborative.Packets;
using FlameEdge.Parameters;
using FlameEdge.Telemetry;

namespace FlameEdge.Collaborative.Relative;

/// <summary>A small network that recognises one class in rows that are relative to their device. Not thread-safe.</summary>
/// <param name="knowledge">The network in int8, as in a packet.</param>
/// <param name="origin">The helper and the model that it came from. The helper is empty for the site's own specialist.</param>
internal sealed class RelativeSpecialist(ClassKnowledge knowledge, PacketOrigin origin)
{
    // For normally distributed scores, these constants put the limit three deviations above the median.
    private const double Share = 0.68;
    private const double Distances = 3;
    private readonly DenseNetwork _network = knowledge.Restore();

    // A specialist that an early release has stored has no range.
    private readonly FaultDirection? _direction = knowledge.Range is { } range ? new(range) : null;

    /// <summary>The network in int8, as in a packet.</summary>
    public ClassKnowledge Knowledge => knowledge;

    /// <summary>The helper and the model that the specialist came from.</summary>
    public PacketOrigin Origin => origin;

    /// <summary>The number of labelled rows from which the specialist was made.</summary>
    public int Rows => knowledge.Claims.Positives;

    /// <summary>True for a site's own specialist whose class has passed <see cref="RelativeCut.Separates"/>.</summary>
    public bool IsProven { get; set; }

    /// <summary>The helper's count of corrections when it sent the specialist.</summary>
    public uint Corrections { get; init; }

    /// <summary>The race of a bearing that the labelled fault had.</summary>
    public Race Race { get; set; }

    /// <summary>The same specialist for a class of another name.</summary>
    public RelativeSpecialist For(ulong labelId) =>
        new(knowledge with { LabelId = labelId }, origin) { Corrections = Corrections, Race = Race };

    /// <summary>True if a relative row lies within the <see cref="FaultRange"/>, or the specialist has none.</summary>
    public bool Covers(float[] row) => knowledge.Range is not { } range || FaultRange.Holds(range, row);

    /// <summary>True if a relative row lies within the range, or outside it in the fault's direction.</summary>
    public bool Resembles(float[] row) => Covers(row) || _direction?.Fits(row) == true;

    /// <inheritdoc cref="FaultDirection.PartOf"/>
    public float[] FaultyPartOf(float[] row) => _direction?.PartOf(row) ?? row;

    /// <summary>The log-odds of the class for a relative row.</summary>
    public float Score(float[] row)
    {
        Span<float> score = stackalloc float[1];
        _network.Forward(row, score);
        return float.IsNaN(score[0]) ? -Stage.Clip : score[0];
    }

    /// <summary>Returns a threshold above the scores of nearly all of these relative rows. It is at least 0.</summary>
    public float LimitAbove(IReadOnlyList<float[]> rows)
    {
        if (rows.Count == 0)
        {
            return 0;
        }

        var (median, distance) = Quantiles.Around([.. rows.Select(row => (double)Score(row))], Share);
        var limit = (float)(median + (Distances * distance));
        return float.IsNaN(limit) ? float.MaxValue : Math.Max(0, limit);
    }
}
