namespace FlameEdge.Federated.Aggregation.Robust;

/// <summary>The updates of a round. A rule reads them piece by piece, because they need not fit into memory.</summary>
public interface IUpdateRows
{
    /// <summary>Number of updates.</summary>
    int Count { get; }

    /// <summary>The number of values in each update.</summary>
    int Length { get; }

    /// <summary>Copies the values of one update that begin at <paramref name="offset"/>.</summary>
    void Read(int row, int offset, Span<float> values);
}
