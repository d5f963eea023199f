using FlameEdge.Control.Fleet;
using FlameEdge.Control.Jobs;
using FlameEdge.Control.Jobs.Placing;
using FlameEdge.Models.Declared;
using FlameEdge.Topology;

namespace FlameEdge.Tests.Control.Jobs;

/// <summary>What a job's model needs is known before anything is loaded.</summary>
public sealed class ModelMemoryTests
{
    private const string Wide = """, "model":{"kind":"mlp","hidden":[7000,7000],"input":[8],"classes":2}""";

    // The most memory that workers had resident beyond an idle process, in MB, on x64 with ONNX Runtime: 3000 x 3000 with 8 features and 2
    // classes, and 5000 x 5000.
    [Theory]
    [InlineData(3000, OptimizerKind.Sgd, 0.0, "trainer", 265)]
    [InlineData(3000, OptimizerKind.Sgd, 0.9, "trainer", 337)]
    [InlineData(3000, OptimizerKind.Adam, 0.0, "trainer", 597)]
    [InlineData(3000, OptimizerKind.Sgd, 0.0, "aggregator", 692)]
    [InlineData(5000, OptimizerKind.Sgd, 0.0, "trainer", 621)]
    [InlineData(5000, OptimizerKind.Sgd, 0.0, "aggregator", 1758)]
    public void The_estimate_is_below_what_was_measured_and_above_the_model_itself(
        int width,
        OptimizerKind optimizer,
        double momentum,
        string program,
        long measured
    )
    {
        var (job, role) = JobOf(
            new()
            {
                Kind = "mlp",
                Hidden = [width, width],
                Input = [8],
                Classes = 2,
            },
            program,
            new() { Optimizer = optimizer, Momentum = momentum }
        );
        var model = 4L * ((8 * width) + width + ((long)width * width) + width + (2 * width) + 2);

        Assert.InRange(WorkerMemory.LeastOf(job, role), 2 * model, measured * 1_000_000);
    }

    [Fact]
    public void A_model_that_no_text_tells_needs_nothing_and_one_beyond_all_bounds_more_than_any_edge_device_has()
    {
        var (file, role) = JobOf(new() { Kind = "onnx", Path = "model.onnx" }, "trainer", new());
        Assert.Equal(0, WorkerMemory.LeastOf(file, role));
        var (own, ofUser) = JobOf(new() { Kind = "mlp", Hidden = [9000, 9000] }, "my-program", new());
        Assert.Equal(0, WorkerMemory.LeastOf(own, ofUser));
        var (endless, trainer) = JobOf(new() { Kind = "mlp", Hidden = [90_000, 90_000] }, "trainer", new());
        Assert.True(WorkerMemory.LeastOf(endless, trainer) > 30_000_000_000);
    }

    [Fact]
    public void A_site_with_an_own_network_holds_it_three_times()
    {
        var (file, site) = JobOf(new() { Kind = "onnx", Path = "model.onnx" }, "site", new());
        var (declared, _) = JobOf(
            new()
            {
                Kind = "cnn",
                Input = [1, 64],
                Classes = 3,
            },
            "site",
            new()
        );
        var parameters = DeclaredModel.CountOf(declared.Model!, [1, 64], 3);

        Assert.Equal(3_000_000, new RoleNeeds(file, site, modelFileBytes: 1_000_000).LeastMemory);
        Assert.Equal(52 * parameters, WorkerMemory.LeastOf(declared, site));
    }

    [Fact]
    public void A_model_too_large_for_every_device_is_placed_nowhere_and_the_reason_has_both_figures()
    {
        var fleet = Fleet(600_000_000);
        fleet.Wish("demo", ScriptedFleet.Job(more: Wide, fleet: """{"patience":"30s"}"""));
        fleet.Review();

        // 49,084,002 values of 4 bytes, four times.
        Assert.Contains(
            "aggregator_0: memory: the model needs at least 785.3 MB (make it smaller, or use a gateway with more), has 600 MB on a, b",
            fleet.Status().Reason,
            StringComparison.Ordinal
        );
        Assert.Equal(JobPhase.Waiting, fleet.Status().State);
        Assert.Empty(fleet.WorkersOf("a"));
        fleet.Pass(30);
        Assert.Equal(JobPhase.Refused, fleet.Status().State);
    }

    [Fact]
    public void Workers_of_one_job_run_together_and_do_not_share_a_device_that_holds_only_one_of_them()
    {
        var fleet = Fleet(1_000_000_000);
        fleet.Wish("demo", ScriptedFleet.Job(datasets: """[{"name":"d-0"}]""", more: Wide));
        fleet.Review();
        Assert.Equal(["trainer_0"], fleet.WorkersOf("a"));
        Assert.Equal(["aggregator_0"], fleet.WorkersOf("b"));

        fleet.Wish("pair", ScriptedFleet.Job("pair", more: Wide));
        fleet.Review();
        Assert.Equal(
            "aggregator_0: memory: the model needs at least 785.3 MB (make it smaller, or use a gateway with more), has 214.7 MB on a, b",
            fleet.Status("pair").Reason
        );
    }

    private static ScriptedFleet Fleet(long memory)
    {
        var limits = new AgentLimits { MemoryBytes = memory };
        return new ScriptedFleet()
            .Up(ScriptedFleet.Birth("a", "d-0") with { Limits = limits })
            .Up(ScriptedFleet.Birth("b", "d-1") with { Limits = limits });
    }

    private static (JobSpec Job, RoleSpec Role) JobOf(ModelSpec model, string program, TrainingSpec training)
    {
        var role = new RoleSpec
        {
            Name = new("worker"),
            Program = program,
            GroupAssociation = [],
        };
        return (
            new()
            {
                Name = new("job"),
                Title = "job",
                Graph = new() { Roles = [role], Channels = [] },
                Datasets = new Dictionary<DatasetId, DatasetSpec>(),
                Model = model,
                Training = training,
            },
            role
        );
    }
}
