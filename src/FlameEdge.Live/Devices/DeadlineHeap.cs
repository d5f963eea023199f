namespace FlameEdge.Live.Devices;

/// <summary>Keeps deadlines in the order of their times. Not thread-safe.</summary>
/// <remarks>Each window moves its device's deadlines. A sorted set would allocate for that, and a priority queue would search.</remarks>
internal sealed class DeadlineHeap<T>
{
    private readonly List<Deadline> _heap = [];

    /// <summary>The earliest deadline; null for none.</summary>
    public Deadline? First => _heap.Count == 0 ? null : _heap[0];

    /// <summary>Adds a deadline that is in no heap.</summary>
    public void Add(Deadline deadline, TimeSpan at)
    {
        deadline.At = at;
        _heap.Add(deadline);
        Settle(deadline, _heap.Count - 1);
    }

    /// <summary>Removes a deadline, if it was added.</summary>
    public void Remove(Deadline deadline)
    {
        if (deadline.Index < 0)
        {
            return;
        }

        var last = _heap[^1];
        _heap.RemoveAt(_heap.Count - 1);
        if (last != deadline)
        {
            Settle(last, deadline.Index);
        }

        deadline.Index = -1;
    }

    // Moves a free place up or down, until the deadline fits there.
    private void Settle(Deadline deadline, int free)
    {
        while (free > 0 && deadline.IsBefore(_heap[(free - 1) / 2]))
        {
            free = Fill(free, (free - 1) / 2);
        }

        for (var child = (2 * free) + 1; child < _heap.Count; child = (2 * free) + 1)
        {
            child += child + 1 < _heap.Count && _heap[child + 1].IsBefore(_heap[child]) ? 1 : 0;
            if (!_heap[child].IsBefore(deadline))
            {
                break;
            }

            free = Fill(free, child);
        }

        _heap[free] = deadline;
        deadline.Index = free;
    }

    private int Fill(int free, int from)
    {
        _heap[free] = _heap[from];
        _heap[free].Index = free;
        return from;
    }

    /// <summary>The deadline of an item. Only the heap changes it.</summary>
    /// <param name="order">Decides between equal times.</param>
    internal sealed class Deadline(T item, long order)
    {
        public T Item => item;

        public TimeSpan At { get; set; }

        public int Index { get; set; } = -1;

        private long Order => order;

        public bool IsBefore(Deadline other) => At == other.At ? order < other.Order : At < other.At;
    }
}
