using FlameEdge.Control.Jobs;
using FlameEdge.Federated.Privacy;

namespace FlameEdge.Tests.Control.Jobs;

/// <summary>The privacy budget of noise at the server, after a run of five rounds with noise 4.</summary>
public sealed class ServerBudgetTests
{
    private readonly RepeatingJob _job = new("{}");

    public ServerBudgetTests()
    {
        _job.Complete(1);
        Submit(noise: 4, roundsOfBudget: null);
        _job.Complete(2);
    }

    // Without sampling, half the noise costs four times as much.
    [Theory]
    [InlineData(4, 8, 3)]
    [InlineData(2, 13, 2)]
    [InlineData(8, 6, 4)]
    [InlineData(4, 100, 5)]
    [InlineData(1, null, 5)]
    public void The_next_run_gets_the_rounds_that_are_left(int noise, int? roundsOfBudget, int left)
    {
        Submit(noise, roundsOfBudget);
        _job.Fleet.Restart();

        Assert.Equal((left, left), (_job.Status.Rounds, _job.Document.Text.GetProperty("rounds").GetProperty("count").GetInt32()));
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void A_spent_budget_refuses_the_job_with_the_way_on_also_after_its_deletion(bool isDeleted)
    {
        if (isDeleted)
        {
            _job.Fleet.Quiet("a");
            _job.Send("""{"state":"deleted"}""");
            _job.Fleet.Restart();
        }

        Submit(noise: 4, roundsOfBudget: 5);
        Assert.Equal(isDeleted ? JobPhase.Refused : JobPhase.Completed, _job.Status.State);
        Assert.Contains("raise privacy.epsilon to at least", _job.Status.Refusal, StringComparison.Ordinal);

        Submit(noise: 4, roundsOfBudget: 6);
        Assert.Equal((1, null), (_job.Status.Rounds, _job.Status.Refusal));
    }

    private void Submit(int noise, int? roundsOfBudget)
    {
        var budget = roundsOfBudget is { } rounds ? $",\"epsilon\":{new RdpAccountant(1, 4).Epsilon(rounds, 1e-5).Epsilon + 1e-6}" : "";
        _job.Send(ScriptedFleet.Job(more: $$""","privacy":{"kind":"server","clip":1,"delta":1e-5,"noise":{{noise}}{{budget}} }"""));
    }
}
