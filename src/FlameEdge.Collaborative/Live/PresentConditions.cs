using FlameEdge.Collaborative.Snapshots;

namespace FlameEdge.Collaborative.Live;

/// <summary>Tracks the conditions of about the last 250 rows, and their history over the last few thousand rows. Not thread-safe.</summary>
/// <param name="width">Features of a row.</param>
internal sealed class PresentConditions(int width) : IRemembered
{
    private const double Window = 250;
    private const int Fewest = 32;
    private const int NotedEvery = 50;
    private const int MaxNoted = 100;
    private readonly double[] _means = new double[width];
    private readonly Queue<(long Row, Conditions Conditions)> _noted = new();

    /// <summary>Rows so far.</summary>
    public long Rows { get; private set; }

    /// <summary>The conditions; null while too few rows have come.</summary>
    public Conditions? Now => Rows < Fewest ? null : Conditions.Of(_means);

    /// <summary>Returns the conditions at the time when a row arrived, or null if that is too long ago.</summary>
    /// <param name="row">Its number, from 1.</param>
    public Conditions? At(long row)
    {
        if (_noted.TryPeek(out var first) && row <= first.Row - NotedEvery)
        {
            return null;
        }

        foreach (var (at, conditions) in _noted)
        {
            if (at >= row)
            {
                return conditions;
            }
        }

        return Now;
    }

    /// <summary>Takes rows [rows, features].</summary>
    public void Add(ReadOnlySpan<float> rows)
    {
        for (; !rows.IsEmpty; rows = rows[width..])
        {
            Rows++;
            var share = Math.Max(2 / (Window + 1), 1.0 / Rows);
            for (var feature = 0; feature < width; feature++)
            {
                _means[feature] += (rows[feature] - _means[feature]) * share;
            }

            Note();
        }
    }

    /// <inheritdoc/>
    public void Write(SnapshotWriter writer)
    {
        writer.Long(Rows);
        writer.Numbers(_means);
        writer.Items(_noted, note =>
        {
            writer.Long(note.Row);
            note.Conditions.Write(writer);
        });
    }

    /// <inheritdoc/>
    public void Read(SnapshotReader reader)
    {
        Rows = reader.Long();
        reader.Numbers(_means);
        _noted.Clear();
        foreach (var row in reader.Items(reader.Long))
        {
            _noted.Enqueue((row, Conditions.Read(reader, width)));
        }
    }

    private void Note()
    {
        if (Rows % NotedEvery != 0)
        {
            return;
        }

        _noted.Enqueue((Rows, Conditions.Of(_means)));
        if (_noted.Count > MaxNoted)
        {
            _noted.Dequeue();
        }
    }
}
