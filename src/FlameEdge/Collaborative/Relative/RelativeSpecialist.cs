using FlameEdge.Collaborative.Boosting;
using FlameEdge.Collaborative.Networks;
using FlameEdge.Collaborative.Packets;

namespace FlameEdge.Collaborative.Relative;

/// <summary>A small network that recognises one class in rows that are relative to their device. Not thread-safe.</summary>
/// <param name="knowledge">The network in int8, as it travels.</param>
/// <param name="origin">Where it comes from; the helper is empty for the site's own.</param>
internal sealed class RelativeSpecialist(ClassKnowledge knowledge, PacketOrigin origin)
{
    // On normally distributed scores this is three deviations above the median.
    private const double Share = 0.68;
    private const double Distances = 3;
    private readonly DenseNetwork _network = knowledge.Restore();

    /// <summary>The network in int8, as it travels.</summary>
    public ClassKnowledge Knowledge => knowledge;

    /// <summary>The helper and the model that the specialist came from.</summary>
    public PacketOrigin Origin => origin;

    /// <summary>The number of labelled rows that it was cut from.</summary>
    public int Rows => knowledge.Claims.Positives;

    /// <summary>The log-odds of the class for a relative row.</summary>
    public float Score(float[] row)
    {
        Span<float> score = stackalloc float[1];
        _network.Forward(row, score);
        return float.IsNaN(score[0]) ? -Stage.Clip : score[0];
    }

    /// <summary>The score that hardly any of these relative rows reaches, and at least 0.</summary>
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
