using FlameEdge.Agent;
using FlameEdge.Control.Jobs;
using FlameEdge.Testing.Simulation;
using FlameEdge.Topology;

namespace FlameEdge.Tests.Agent;

/// <summary>Each run's copies carry its number in place of a number of rows.</summary>
public sealed class StoredCopiesTests
{
    private readonly SimulatedStore _state = new();

    [Theory]
    [InlineData(0, 7)]
    [InlineData(7, 0)]
    public async Task The_copies_of_an_earlier_release_count_as_those_of_the_run_before(int withdrawn, int expected)
    {
        await _state.CommitAsync(
            [new("row_copies", "job.0123456789ab.d", """{"meaning":"m","rows":7,"classes":[],"removed":[]}"""u8.ToArray())],
            CancellationToken.None
        );

        Assert.Equal(expected, await RunAsync(8, new RunRange(withdrawn, withdrawn)));
    }

    [Fact]
    public async Task A_worker_that_starts_again_keeps_the_copies_of_its_run()
    {
        await RunAsync(1);
        await RunAsync(2);
        int[] found = [await RunAsync(3, new RunRange(2, 2)), await RunAsync(3, new RunRange(2, 2))];

        Assert.Equal([1, 3], found);
    }

    [Theory]
    [InlineData(16, 15)]
    [InlineData(15, 0)]
    public async Task The_copies_of_five_earlier_runs_stay(int firstWithdrawn, int expected)
    {
        for (var run = 1; run <= 20; run++)
        {
            Assert.Equal(run - 1, await RunAsync(run));
        }

        Assert.Equal(5, _state.List("earlier_row_copies").Count);
        Assert.Equal(expected, await RunAsync(21, new RunRange(firstWithdrawn, 20)));
    }

    // Returns the run whose copies this one finds.
    private async Task<int> RunAsync(int run, params RunRange[] withdrawn)
    {
        var dataset = new DatasetSpec { Id = new("d") };
        var copies = new StoredCopies(_state, new(new("job"), "0123456789ab"), dataset.Id, new(run, withdrawn));
        var found = await copies.AddToAsync(dataset.Id, dataset, CancellationToken.None);
        await copies.KeepAsync(dataset, RowCopies.None with { Rows = run }, CancellationToken.None);
        return Assert.IsType<RowCopies>(found.Copies).Rows;
    }
}
