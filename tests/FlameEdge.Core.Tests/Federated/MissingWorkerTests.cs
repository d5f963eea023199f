using FlameEdge.Diagnostics;
using FlameEdge.Testing;

namespace FlameEdge.Tests.Federated;

[Collection(VirtualClock.Alone)]
public class MissingWorkerTests
{
    [Fact]
    public async Task Workers_that_never_come_are_named()
    {
        var job = new InMemoryJob(TestJobs.Flat(2, new(), new())) { Workers = [new("aggregator_0"), new("trainer_1")] };

        var failure = await Assert.ThrowsAsync<JobFailedException>(() => job.RunAsync(new VirtualClock()));

        Assert.True(failure.IsTimeout);
        Assert.All(
            ["aggregator_0 met 1 of 2 workers", "missing: trainer_0", "Start them, raise rounds.patience or lower rounds.quorum"],
            part => Assert.Contains(part, failure.Message, StringComparison.Ordinal)
        );
    }
}
