using FlameEdge.Control.Fleet;
using FlameEdge.Control.Jobs;
using FlameEdge.Topology;

namespace FlameEdge.Tests.Control.Jobs;

/// <summary>Jobs with kinds that only some agents' programs have.</summary>
public class OwnKindJobTests
{
    private const string Rule = ""","robust":{"kind":"my-rule"}""";

    [Fact]
    public void An_aggregator_goes_to_the_agent_that_has_its_rule_and_waits_for_it()
    {
        var fleet = Fleet();
        fleet.Lose("b");
        fleet.Pass(1);
        fleet.Wish("demo", ScriptedFleet.Job(datasets: """[{"name":"d-0"}]""", more: Rule));
        fleet.Review();
        Assert.Equal(
            (JobPhase.Waiting, "aggregator_0: program: needs the robust rule 'my-rule' on a"),
            (fleet.Status().State, fleet.Status().Reason)
        );

        fleet.Up("b");
        fleet.Review();
        Assert.Equal(["aggregator_0"], fleet.WorkersOf("b"));
        Assert.Equal(["trainer_0"], fleet.WorkersOf("a"));
    }

    [Theory]
    [InlineData(
        ""","robust":{"kind":"my-rul"}""",
        "no agent has the robust rule 'my-rul'; known are norm-clipping, median, trimmed-mean, krum, multi-krum, bulyan, "
            + "geometric-median, my-rule (did you mean 'my-rule'?)"
    )]
    [InlineData(""","training":{"runtime":"mnie"}""", "no agent has the engine 'mnie'; known are onnx, torch, mine (did you mean 'mine'?)")]
    public void A_word_that_no_agent_knows_is_refused_at_once_with_the_nearest(string more, string refusal)
    {
        var fleet = Fleet();
        fleet.Wish("demo", ScriptedFleet.Job(more: more));
        fleet.Review();
        Assert.Equal((JobPhase.Refused, refusal), (fleet.Status().State, fleet.Status().Refusal));
    }

    [Fact]
    public void A_setting_that_only_the_agents_program_can_judge_is_named_in_the_jobs_state()
    {
        var fleet = Fleet();
        fleet.Wish("demo", ScriptedFleet.Job(more: Rule));
        fleet.Review();
        fleet.Report("a", WorkPhase.Running);
        fleet.Report("b", WorkPhase.Refused, "robust: unknown key 'tirm'", only: worker => worker == "aggregator_0");
        fleet.Review();
        Assert.Equal(
            ("aggregator_0", "refused", "robust: unknown key 'tirm' on b"),
            fleet
                .Status()
                .Missing?.Where(worker => worker.Worker == "aggregator_0")
                .Select(worker => (worker.Worker, worker.Why, worker.Reason))
                .Single()
        );
    }

    [Theory]
    [InlineData("torch", JobPhase.Waiting)]
    [InlineData("mine", JobPhase.Deploying)]
    public void An_engine_is_waited_for_if_it_is_built_in_and_found_if_an_agent_has_it(string runtime, JobPhase phase)
    {
        var fleet = Fleet();
        fleet.Wish("demo", ScriptedFleet.Job(datasets: """[{"name":"d-1"}]""", more: $$""","training":{"runtime":"{{runtime}}"}"""));
        fleet.Review();
        Assert.Equal(phase, fleet.Status().State);
    }

    [Fact]
    public void A_module_of_Torch_waits_for_an_agent_with_that_runtime()
    {
        var fleet = Fleet();
        fleet.Wish("demo", ScriptedFleet.Job(datasets: """[{"name":"d-0"}]""", more: ""","model":{"kind":"torch","module":"my-net"}"""));
        fleet.Review();

        Assert.Equal(JobPhase.Waiting, fleet.Status().State);
        Assert.Contains("runtime: needs torch, has onnx", fleet.Status().Reason, StringComparison.Ordinal);
    }

    [Fact]
    public void An_own_loss_waits_for_agents_that_have_it_and_an_unknown_one_is_refused()
    {
        var plain = ScriptedFleet.Birth("a", "d-0");
        var able = plain with { Kinds = ["loss/focal"] };
        var fleet = new ScriptedFleet().Up(plain).Up(ScriptedFleet.Birth("b", "d-1") with { Kinds = able.Kinds }).Review();

        fleet.Wish("demo", ScriptedFleet.Job(datasets: """[{"name":"d-0"}]""", more: ""","training":{"loss":"focal"}"""));
        fleet.Review();
        Assert.Equal(JobPhase.Waiting, fleet.Status().State);
        Assert.Contains("needs the loss 'focal' (register it with TorchEngine.AddLoss)", fleet.Status().Reason, StringComparison.Ordinal);
        Assert.Empty(fleet.WorkersOf("a"));

        var ready = new ScriptedFleet().Up(able).Review();
        ready.Wish("demo", ScriptedFleet.Job(datasets: """[{"name":"d-0"}]""", more: ""","training":{"loss":"focal"}"""));
        ready.Review();
        Assert.Equal(JobPhase.Deploying, ready.Status().State);

        var mistaken = new ScriptedFleet().Up(able).Review();
        mistaken.Wish("demo", ScriptedFleet.Job(more: ""","training":{"loss":"focl"}"""));
        mistaken.Review();
        Assert.Matches("no agent has the loss 'focl'.*did you mean 'focal'.*AddLoss", mistaken.Status().Refusal);
    }

    private static ScriptedFleet Fleet()
    {
        var a = ScriptedFleet.Birth("a", "d-0");
        var b = ScriptedFleet.Birth("b", "d-1");
        return new ScriptedFleet()
            .Up(a)
            .Up(
                b with
                {
                    Kinds = ["robust/my-rule"],
                    Runtimes = new Dictionary<string, string>(StringComparer.Ordinal) { ["onnx"] = "1", ["mine"] = "1" },
                }
            )
            .Review();
    }
}
