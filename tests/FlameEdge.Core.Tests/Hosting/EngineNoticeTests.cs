using FlameEdge.Testing;
using FlameEdge.Tests.Federated;
using FlameEdge.Topology;

namespace FlameEdge.Tests.Hosting;

/// <summary>What an engine has found out about the machine reaches people.</summary>
public class EngineNoticeTests
{
    [Fact]
    public async Task Workers_that_share_an_engine_report_its_notice_once()
    {
        var job = new InMemoryJob(
            TestJobs.Flat(
                3,
                new RoundSpec { Count = 1 },
                new()
                {
                    LearningRate = 0.5,
                    Steps = 1,
                    BatchSize = null,
                }
            )
        )
        {
            Engine = new SoftmaxEngine { Notice = "its kernels are slow here" },
        };

        var observer = await job.RunAsync();

        Assert.Equal(
            "test: its kernels are slow here",
            Assert.Single(observer.Lines, line => line.Contains("kernels", StringComparison.Ordinal))
        );
    }
}
