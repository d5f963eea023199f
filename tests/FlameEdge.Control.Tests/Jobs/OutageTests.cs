using FlameEdge.Channels;
using FlameEdge.Control.Fleet;
using FlameEdge.Control.Jobs;
using FlameEdge.Control.Jobs.Life;
using FlameEdge.Control.Jobs.Posting;

namespace FlameEdge.Tests.Control.Jobs;

/// <summary>What becomes of a job while one of its devices is away. The agents here behave as the first released ones do.</summary>
public class OutageTests
{
    [Fact]
    public void A_job_outlives_an_aggregator_that_gives_up_because_a_device_is_away()
    {
        var fleet = ScriptedFleet.Running();
        var (_, away, home) = Split(fleet);
        fleet.Lose(away.Agent!);
        for (var attempt = 1; attempt < 12; attempt++)
        {
            GiveUp(fleet, home);
            Assert.Null(fleet.Core.Lives["demo"].Record.Outcome);
            fleet.Pass(61);
            Assert.Equal([attempt + 1, attempt + 1], fleet.TaskOf(home)!.Jobs[0].Workers.Values);
        }

        fleet.Up(away.Agent!);
        fleet.Report(away.Agent!, WorkPhase.Running);
        fleet.Report(home, WorkPhase.Running, round: 2);
        fleet.Review();
        Assert.Equal(JobPhase.Running, fleet.Status().State);
    }

    [Fact]
    public void Workers_that_are_held_back_start_at_once_when_the_missing_device_returns()
    {
        var fleet = ScriptedFleet.Running();
        var (_, away, home) = Split(fleet);
        fleet.Lose(away.Agent!);
        for (var attempt = 0; attempt < 8; attempt++)
        {
            GiveUp(fleet, home);
            fleet.Pass(61);
        }

        GiveUp(fleet, home);
        fleet.Pass(2);
        Assert.DoesNotContain("aggregator_0", fleet.WorkersOf(home));
        fleet.Up(away.Agent!);
        fleet.Review();
        Assert.Equal(["aggregator_0", "trainer_0"], fleet.WorkersOf(home));
    }

    [Fact]
    public void An_agent_keeps_the_folder_of_a_worker_that_waits_for_its_next_attempt()
    {
        var fleet = ScriptedFleet.Running();
        fleet.Report("b", WorkPhase.Failed, "disk full");
        fleet.Review();
        var job = Assert.Single(fleet.TaskOf("b")!.Jobs);
        Assert.Equal(("demo", 0), (job.Job, job.Workers.Count));
    }

    [Fact]
    public void An_agent_keeps_the_folder_of_a_trainer_that_it_refuses_until_the_job_is_over()
    {
        var fleet = ScriptedFleet.Running();
        fleet.Report("b", WorkPhase.Refused, "too hot", only: worker => worker == "trainer_1");
        fleet.Review();
        Assert.Equal("demo", Assert.Single(fleet.TaskOf("b")!.Jobs).Job);
        fleet.Wish("demo", """{"state":"stopped"}""");
        fleet.Report("a", WorkPhase.Paused);
        fleet.Review();
        Assert.Empty(fleet.TaskOf("b")!.Jobs);
    }

    [Fact]
    public void Trainers_that_are_done_before_their_aggregator_are_not_started_again()
    {
        var fleet = ScriptedFleet.Running();
        var (top, _, _) = Split(fleet);
        fleet.Report("a", WorkPhase.Done, only: worker => worker != top.Id);
        fleet.Report("b", WorkPhase.Done, only: worker => worker != top.Id);
        fleet.Pass(120);
        Assert.All(fleet.Core.Lives["demo"].Record.Workers, worker => Assert.Equal(1, worker.Attempt));
    }

    [Fact]
    public void A_trainer_that_hears_late_of_the_end_of_a_former_attempt_is_started_again()
    {
        var fleet = ScriptedFleet.Running();
        var (top, other, _) = Split(fleet);
        fleet.Report(top.Agent!, WorkPhase.Failed, "its disk was full", only: worker => worker == top.Id);
        fleet.Review();
        fleet.Pass(2);
        fleet.Report(other.Agent!, WorkPhase.Done, only: worker => worker == other.Id);
        fleet.Review();
        fleet.Pass(30);
        Assert.Equal(1, other.Attempt);
        fleet.Pass(31);
        Assert.Equal(2, other.Attempt);
    }

    [Fact]
    public void A_trainer_that_used_up_its_retries_is_tried_at_once_when_its_agent_starts_anew()
    {
        var fleet = ScriptedFleet.TwoAgents();
        fleet.Wish(
            "demo",
            ScriptedFleet.Job(fleet: """{"retries":0}""").Replace("\"count\":5", "\"count\":5,\"quorum\":1", StringComparison.Ordinal)
        );
        fleet.Review();
        for (var failure = 0; failure < 8; failure++)
        {
            fleet.Report("b", WorkPhase.Failed, "no file");
            fleet.Review();
            fleet.Pass(130);
        }

        fleet.Report("b", WorkPhase.Failed, "no file");
        fleet.Review();
        fleet.Pass(130);
        Assert.Empty(fleet.WorkersOf("b"));
        fleet.Up(ScriptedFleet.Birth("b", "d-1") with { Incarnation = 2 });
        fleet.Review();
        Assert.Equal(["trainer_1"], fleet.WorkersOf("b"));
    }

    [Fact]
    public void Failures_of_a_worker_are_forgotten_once_it_has_worked_for_a_while()
    {
        var fleet = ScriptedFleet.TwoAgents();
        fleet.Wish("demo", ScriptedFleet.Job(fleet: """{"retries":1}"""));
        fleet.Review();
        fleet.Report("a", WorkPhase.Running);
        fleet.Review();
        for (var failure = 0; failure < 4; failure++)
        {
            fleet.Report("b", WorkPhase.Failed, "killed");
            fleet.Review();
            fleet.Pass(2);
            fleet.Report("b", WorkPhase.Running);
            fleet.Review();
            fleet.PostOfJob("demo", "a", BulletinKind.Round, $$"""{"round":{{failure + 2}},"outcome":"completed"}""");
            fleet.Pass(61);
        }

        Assert.Null(fleet.Core.Lives["demo"].Record.Outcome);
    }

    [Fact]
    public void The_state_of_a_job_names_who_is_missing_since_when_and_that_it_waits()
    {
        var fleet = ScriptedFleet.Running();
        var (_, away, _) = Split(fleet);
        fleet.Lose(away.Agent!);
        fleet.Review();
        var since = ScriptedFleet.Start + fleet.Clock;
        fleet.Pass(60);

        var status = fleet.Status();
        Assert.Equal(JobPhase.Waiting, status.State);
        Assert.StartsWith("1 of 2 trainers are online, 2 are needed. ", status.Reason, StringComparison.Ordinal);
        Assert.Equal([new MissingWorker(away.Id, since, "lost", away.Agent)], status.Missing);
        Assert.Equal((1, 1, 2), (status.MissingCount, status.Workers["lost"], status.Workers["running"]));

        fleet.Up(away.Agent!);
        fleet.Review();
        Assert.Equal((JobPhase.Running, null, null), (fleet.Status().State, fleet.Status().Reason, fleet.Status().Missing));
    }

    [Theory]
    [InlineData("aggregator_0")]
    [InlineData("trainer_1")]
    public void The_reason_of_a_waiting_job_has_the_subscription_that_the_broker_refuses_a_worker(string worker)
    {
        const string Refusal = "the broker refuses a subscription (QuotaExceeded)";
        var fleet = ScriptedFleet.Running();
        var agent = fleet.Core.Lives["demo"].Record.Workers.Single(one => one.Id == worker).Agent!;

        fleet.Report(agent, WorkPhase.Waiting, Refusal);
        fleet.Pass(5);

        Assert.Equal(JobPhase.Waiting, fleet.Status().State);
        Assert.Contains(worker, fleet.Status().Reason, StringComparison.Ordinal);
        Assert.EndsWith(Refusal, fleet.Status().Reason, StringComparison.Ordinal);
    }

    [Fact]
    public void A_job_whose_quorum_is_there_runs_on_and_still_names_who_is_missing()
    {
        var fleet = new ScriptedFleet()
            .Up(ScriptedFleet.Birth("a", "d-0"))
            .Up(ScriptedFleet.Birth("b", "d-1"))
            .Up(ScriptedFleet.Birth("c", "d-2"));
        fleet.Wish("demo", ScriptedFleet.Job(datasets: """[{"name":"d-0"},{"name":"d-1"},{"name":"d-2"}]"""));
        fleet.Review();
        foreach (var agent in new[] { "a", "b", "c" })
        {
            fleet.Report(agent, WorkPhase.Running);
        }

        fleet.Review();
        fleet.Lose("c");
        fleet.Review();
        Assert.Equal((JobPhase.Running, 1), (fleet.Status().State, fleet.Status().MissingCount));
    }

    [Fact]
    public void A_device_that_is_forgotten_is_neither_missing_nor_needed()
    {
        var fleet = ScriptedFleet.Running();
        fleet.Lose("b");
        fleet.Review();
        Assert.Equal(JobPhase.Waiting, fleet.Status().State);
        fleet.Post(fleet.Options.Name, BulletinKind.Config, """{"forgotten":{"b":true}}"""u8.ToArray());
        fleet.Review();
        Assert.Equal(JobPhase.Running, fleet.Status().State);
    }

    [Fact]
    public void A_trainer_that_fails_again_and_again_is_missing_since_it_failed_first()
    {
        var fleet = ScriptedFleet.Running();
        fleet.Report("b", WorkPhase.Failed, "no file");
        fleet.Review();
        var since = fleet.Status().Missing![0].Since;
        fleet.Pass(2);
        fleet.Report("b", WorkPhase.Running);
        fleet.Review();
        fleet.Report("b", WorkPhase.Failed, "no file");
        fleet.Pass(1);
        Assert.Equal((since, "no file"), Assert.Single(fleet.Status().Missing!) is var missing ? (missing.Since, missing.Reason) : default);
    }

    [Fact]
    public void A_status_with_many_missing_workers_fits_a_retained_notice()
    {
        var missing = Enumerable
            .Range(0, 10)
            .Select(index => new MissingWorker($"trainer-of-a-long-name_{index}", ScriptedFleet.Start, "lost", new string('ä', 300)))
            .ToList();
        var json = JobStatusText.Write(
            new()
            {
                Job = "demo",
                Generation = "g",
                State = JobPhase.Waiting,
                Controller = "c",
                Epoch = 1,
                Missing = missing,
                MissingCount = 10,
                Reason = new string('x', 700),
            }
        );
        Assert.InRange(json.Length, 1, BulletinTopic.MaximumWrittenBytes);
        Assert.Equal(10, FleetJson.Read(json, FleetJson.Default.JobStatus)!.MissingCount);
    }

    // The aggregator ends after rounds without a quorum, and sends the trainer beside it home.
    private static void GiveUp(ScriptedFleet fleet, string home)
    {
        fleet.Report(home, WorkPhase.Running);
        var task = fleet.TaskOf(home)!;
        var work = task.Jobs.SelectMany(
            job => job.Workers,
            (job, worker) =>
                new WorkReport
                {
                    Job = job.Job,
                    Generation = job.Generation,
                    Worker = worker.Key,
                    Attempt = worker.Value,
                    Phase = worker.Key.StartsWith("aggregator", StringComparison.Ordinal) ? WorkPhase.Failed : WorkPhase.Done,
                    Reason = "3 rounds in a row ended without a quorum",
                }
        );
        fleet.Post(
            home,
            BulletinKind.State,
            FleetJson.Write(
                new AgentState
                {
                    Agent = home,
                    Incarnation = 1,
                    State = AgentCondition.Busy,
                    Epoch = task.Epoch,
                    Revision = task.Revision,
                    Work = [.. work],
                },
                FleetJson.Default.AgentState
            )
        );
        fleet.Review();
    }

    // The aggregator, the trainer that is alone on its agent, and the agent of the other two.
    private static (WorkerRecord Top, WorkerRecord Other, string Home) Split(ScriptedFleet fleet)
    {
        var workers = fleet.Core.Lives["demo"].Record.Workers;
        var top = workers.Single(worker => worker.Dataset is null);
        return (top, workers.Single(worker => worker.Agent != top.Agent), top.Agent!);
    }
}
