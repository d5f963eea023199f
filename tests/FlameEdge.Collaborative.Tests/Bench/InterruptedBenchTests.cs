using FlameEdge.Collaborative.Bench;

namespace FlameEdge.Tests.Collaborative.Bench;

/// <summary>Making the streams of many seeds takes minutes, so an interrupt must end that too.</summary>
public sealed class InterruptedBenchTests
{
    [Fact]
    public void An_interrupted_bench_opens_no_data()
    {
        // Opening this folder would fail with another exception.
        var bench = StreamBench.Fresh("no-such-folder", [1, 2]);
        var interrupted = new CancellationToken(canceled: true);

        Assert.Throws<OperationCanceledException>(() => bench.TunedRate("mnist", interrupted));
        Assert.Throws<OperationCanceledException>(() => bench.Run("mnist", "W1", ["canoe"], 0.1f, interrupted));
    }
}
