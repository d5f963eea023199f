using FlameEdge.Diagnostics;
using FlameEdge.Federated;
using FlameEdge.Hosting;
using FlameEdge.Tasklets;
using FlameEdge.Testing;
using FlameEdge.Topology;

namespace FlameEdge.Tests.Federated;

public class TrainerOpeningTests
{
    private static readonly JobPlan s_plan = TestJobs.Flat(1, new() { Count = 1 }, new());

    [Fact]
    public async Task A_trainer_that_fails_after_it_has_opened_its_model_disposes_the_model()
    {
        var disposed = 0;
        var channel = s_plan.Job.Graph.Channels[0] with { UpCodec = new() { Values = (ValueKind)99 } };
        var job = s_plan.Job with { Graph = s_plan.Job.Graph with { Channels = [channel] } };
        var trainer = new InMemoryJob(new(job, s_plan.Workers))
        {
            Workers = [s_plan.Workers[1].Id],
            Engine = new SoftmaxEngine { OnDisposed = () => disposed++ },
        };

        var error = await Assert.ThrowsAsync<UserCodeException>(() => trainer.RunAsync(TestContext.Current.CancellationToken));

        Assert.IsType<ArgumentOutOfRangeException>(error.InnerException);
        Assert.Equal(1, disposed);
    }

    [Theory]
    [InlineData("initialize")]
    [InlineData("fetch")]
    public async Task A_role_that_removes_a_needed_step_fails_with_its_name(string step)
    {
        var roles = s_plan.Job.Graph.Roles;
        var job = s_plan.Job with { Graph = s_plan.Job.Graph with { Roles = [roles[0], roles[1] with { Program = "shortened" }] } };
        var trainer = new InMemoryJob(new(job, s_plan.Workers))
        {
            Workers = [s_plan.Workers[1].Id],
            Roles = StandardRoles.Catalog().Add("shortened", context => new Shortened(context, step)),
        };

        var error = await Assert.ThrowsAsync<UserCodeException>(() => trainer.RunAsync(TestContext.Current.CancellationToken));

        Assert.Contains($"the step '{step}' has not run", error.Message);
    }

    private sealed class Shortened(RoleContext context, string step) : SynchronousTrainer(context)
    {
        public override Step Compose() => ((Chain)base.Compose()).Remove(step);
    }
}
