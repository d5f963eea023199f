using CsCheck;
using FlameEdge.Live.Devices;
using FlameEdge.Testing;

namespace FlameEdge.Tests.Live.Devices;

public sealed class DeadlineHeapTests
{
    private const int Items = 20;

    [Fact]
    public void After_any_changes_the_first_deadline_is_the_earliest_and_of_equal_ones_the_oldest() =>
        Gen.Select(Gen.Int[0, Items - 1], Gen.Int[-5, 15])
            .List[1, 200]
            .Seeded()
            .Sample(static changes =>
            {
                var heap = new DeadlineHeap<int>();
                var deadlines = Enumerable.Range(0, Items).Select(static item => new DeadlineHeap<int>.Deadline(item, item)).ToList();
                var expected = new SortedSet<(int Seconds, int Item)>();
                foreach (var (item, seconds) in changes)
                {
                    heap.Remove(deadlines[item]);
                    expected.RemoveWhere(one => one.Item == item);
                    if (seconds >= 0)
                    {
                        heap.Add(deadlines[item], TimeSpan.FromSeconds(seconds));
                        expected.Add((seconds, item));
                    }

                    Assert.Equal(expected.Count == 0 ? null : expected.Min.Item, heap.First?.Item);
                }
            });
}
