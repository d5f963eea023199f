namespace FlameEdge.Models;

/// <summary>Decides which rows make the next batch. The same seed gives the same batches with every engine.</summary>
/// <remarks>Not thread-safe. Allocates nothing after construction.</remarks>
public sealed class BatchOrder
{
    private readonly int[] _order;
    private PortableRandom _generator = new(0);
    private int _next;

    /// <summary>
    /// Creates an order for <paramref name="rows"/> rows. If <paramref name="batchSize"/> is null, one batch holds all rows.
    /// </summary>
    public BatchOrder(int rows, int? batchSize)
    {
        _order = new int[rows];
        Size = Math.Min(batchSize ?? rows, rows);
        IsWhole = Size == rows;
        Start(0);
    }

    /// <summary>Rows of a full batch.</summary>
    public int Size { get; }

    /// <summary>The number of rows in the shorter batch that ends an epoch; 0 if all batches are full.</summary>
    public int Rest => Size == 0 ? 0 : _order.Length % Size;

    /// <summary>True if one batch holds all rows, which then keep their order.</summary>
    public bool IsWhole { get; }

    /// <summary>Batches of one epoch.</summary>
    public int BatchesPerEpoch => Size == 0 ? 0 : (_order.Length + Size - 1) / Size;

    /// <summary>Restarts the order, which depends only on <paramref name="seed"/>.</summary>
    public void Start(ulong seed)
    {
        _generator = new PortableRandom(seed);
        for (var row = 0; row < _order.Length; row++)
        {
            _order[row] = row;
        }

        _next = _order.Length;
    }

    /// <summary>Rows of the next batch; valid until the next call.</summary>
    public ReadOnlySpan<int> Next()
    {
        if (_next == _order.Length)
        {
            if (!IsWhole)
            {
                _generator.Shuffle(_order);
            }

            _next = 0;
        }

        var rows = _order.AsSpan(_next, Math.Min(Size, _order.Length - _next));
        _next += rows.Length;
        return rows;
    }
}
