using FlameEdge.Control.Jobs;
using static FlameEdge.Tests.Control.Jobs.RepeatingJob;

namespace FlameEdge.Tests.Control.Jobs.Results;

/// <summary>What the next run of a repeating job starts from, after runs were stopped, have failed or were taken back.</summary>
public sealed class UnfinishedModelTests
{
    private const string Repeat = """{"repeat":"1d"}""";

    private readonly RepeatingJob _job = new(Repeat);

    // A step "stop 2" is a run that learns the checkpoint 2 and is stopped. The runs are numbered from 1.
    [Theory]
    [InlineData("stop 1", 1, "1 Unfinished", "")]
    [InlineData("complete 1, stop 2", 2, "2 Unfinished, 1 Current", "")]
    [InlineData("stop 1, complete 2", 2, "2 Current", "")]
    [InlineData("complete 1, fail 2", 1, "2 Unfinished, 1 Current", "")]
    [InlineData("stop 1, fail 2, fail 3", 1, "3 Unfinished, 1 Unfinished", "")]
    [InlineData("stop 1, stop 2, stop 3, stop 4", 4, "4 Unfinished, 3 Unfinished, 2 Unfinished", "")]
    [InlineData("complete 1, other 2", 1, "2 Unfinished, 1 Current", "")]
    [InlineData("stop 1, revert", null, "", "1-1")]
    [InlineData("stop 1, stop 2, revert", 1, "1 Unfinished", "2-2")]
    [InlineData("complete 1, stop 2, stop 3, revert, revert", 1, "1 Current", "2-3")]
    [InlineData("complete 1, stop 2, complete 3, revert", 1, "3 Withdrawn, 1 Current", "2-3")]
    [InlineData("complete 1, complete 2, stop 3, withdraw 2", 1, "3 Unfinished, 2 Withdrawn, 1 Current", "2-3")]
    [InlineData("complete 1, complete 2, complete 3, stop 4, withdraw 2", 4, "4 Unfinished, 3 Current, 2 Withdrawn, 1 Accepted", "2-2")]
    [InlineData("stop 1, stop 2, stop 3, withdraw 1", null, "3 Unfinished, 1 Withdrawn", "1-3")]
    public void The_next_run_starts_from_the_newest_model_that_no_withdrawn_one_has_led_to(
        string steps,
        int? start,
        string versions,
        string withdrawn
    )
    {
        foreach (var step in steps.Split(", "))
        {
            Take(step.Split(' ')[0], step[^1] - '0');
        }

        _job.Fleet.Restart();
        _job.Send(ScriptedFleet.Job(fleet: Repeat, more: ""","training":{"learningRate":0.01}"""));

        Assert.Equal((start is { } number ? Hash(number) : null, versions), (_job.Document.Start, _job.Versions));
        Assert.Equal(
            withdrawn,
            string.Join(' ', _job.Document.Copies?.Withdrawn.Select(static one => $"{one.First}-{one.Last}") ?? ["none"])
        );
    }

    [Fact]
    public void A_stopped_model_stays_while_the_next_run_learns()
    {
        Take("stop", 1);
        _job.Send(ScriptedFleet.Job());
        _job.Learn(2);

        Assert.Equal((null, "1 Unfinished"), (_job.Document.Start, _job.Versions));
        Assert.Contains(Hash(1), _job.Fleet.Core.Used());
    }

    [Fact]
    public void A_run_that_cannot_start_from_it_gives_the_reason()
    {
        _job.Stop();
        Take("other", 1);
        Take("complete", 2);

        Assert.Equal($"after round 5; this run began anew, because its model or seed is not that of {Name(1)}", _job.Status.Reason);
    }

    [Fact]
    public void A_revert_changes_the_start_of_a_run_that_waits_for_its_gateways()
    {
        Take("complete", 1);
        Take("stop", 2);
        _job.Fleet.Lose("a");
        _job.Send(ScriptedFleet.Job(fleet: Repeat));
        Take("revert", 0);
        _job.Fleet.Up("a");
        _job.Fleet.Review();

        Assert.Equal(Hash(1), _job.Document.Start);
        Assert.Equal([new RunRange(2, 2)], _job.Document.Copies?.Withdrawn);
    }

    [Fact]
    public void A_run_that_gets_repeat_while_it_learns_leaves_out_the_withdrawn_copies()
    {
        Take("complete", 1);
        Take("complete", 2);
        Take("revert", 0);
        _job.Send(ScriptedFleet.Job());
        _job.Learn(3);
        Assert.Null(_job.Document.Copies);

        _job.Send(ScriptedFleet.Job(fleet: Repeat));

        Assert.NotNull(_job.Document.Series);
        Assert.Equal([new RunRange(2, 2)], _job.Document.Copies?.Withdrawn);
    }

    [Fact]
    public void Many_reverts_join_the_oldest_ranges_of_withdrawn_runs()
    {
        for (var run = 1; run < 40; run += 2)
        {
            Take("complete", run);
            Take("stop", run + 1);
            Take("revert", 0);
        }

        _job.Send(ScriptedFleet.Job(fleet: Repeat));

        var copies = Assert.IsType<CopyRuns>(_job.Document.Copies);
        Assert.Equal((16, false), (copies.Withdrawn.Count, copies.IsWithdrawn(39)));
        Assert.All(Enumerable.Range(1, 20), half => Assert.True(copies.IsWithdrawn(2 * half)));
    }

    private void Take(string step, int number)
    {
        if (step is "revert" or "withdraw")
        {
            _job.Send(step == "revert" ? """{"state":"previous"}""" : $$"""{"state":"withdrawn","version":"{{number:x8}}"}""");
            Assert.Null(_job.Status.Refusal);
            return;
        }

        if (_job.Fleet.Core.Lives["demo"].IsOver)
        {
            _job.Send(ScriptedFleet.Job(fleet: Repeat, more: step == "other" ? ""","seed":9""" : ""));
        }

        _job.Learn(number);
        if (step == "complete")
        {
            _job.Complete(number);
        }
        else if (step == "fail")
        {
            _job.Fail("the loss is no number");
        }
        else
        {
            _job.Stop();
        }
    }
}
