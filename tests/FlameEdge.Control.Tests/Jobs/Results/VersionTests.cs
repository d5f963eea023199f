using FlameEdge.Control.Fleet;
using FlameEdge.Control.Jobs;
using FlameEdge.Control.Jobs.Posting;
using FlameEdge.Control.Jobs.Results;
using FlameEdge.State;
using static FlameEdge.Tests.Control.Jobs.RepeatingJob;

namespace FlameEdge.Tests.Control.Jobs.Results;

/// <summary>The list of a job's versions: what enters it, what leaves it, and what each reader takes from it.</summary>
public sealed class VersionTests
{
    private const string Revert = """{"state":"previous"}""";
    private readonly RepeatingJob _job = new("{}", "user");

    private string? Fetched =>
        FleetJson.Read(_job.Fleet.Content[_job.Summary.Versions!], VersionJson.Default.JobVersionList)!.Results[0].Checkpoint;

    [Theory]
    [InlineData(100_000_000, "17 Current, 16 Accepted, 15 Accepted, 14 Accepted, 13 Accepted", 3)]
    [InlineData(100_000_001, "17 Current, 16 Accepted", 6)]
    public void The_controller_keeps_five_versions_or_two_large_ones(long bytes, string kept, int oldest)
    {
        for (var run = 1; run <= 7; run++)
        {
            Run(run, bytes: bytes);
        }

        _job.Fleet.Restart();

        Assert.Equal(kept, _job.Versions);
        Assert.Equal(Enumerable.Range(oldest, 8 - oldest), Enumerable.Range(1, 7).Where(run => _job.Fleet.Core.Used().Contains(Hash(run))));
        Assert.All(_job.Status.Versions!, static one =>
            Assert.Equal((0.9, 100, true), (one.Accuracy, one.EvaluationRows, one.Time.HasValue))
        );
    }

    [Fact]
    public void Each_revert_goes_back_one_version_for_monitors_and_for_old_and_new_tools()
    {
        Enumerable.Range(1, 5).ToList().ForEach(run => Run(run));
        for (var run = 4; run >= 1; run--)
        {
            _job.Send(Revert);
            Assert.Equal((Hash(run), Hash(run), Hash(run)), (Fetched, _job.Summary.Checkpoint, _job.Summary.Earlier?.Checkpoint));
            Assert.Equal([Hash(10 + run)], _job.Offered("user"));
            Assert.Equal(5 - run, _job.Fleet.TaskOf("user")?.Withdrawn?.Count);
        }

        _job.Send(Revert);
        Assert.Contains("no earlier model", _job.Status.Refusal, StringComparison.Ordinal);

        Run(6);
        Assert.Equal("16 Current, 15 Withdrawn, 14 Withdrawn, 13 Withdrawn, 11 Accepted", _job.Versions);
    }

    [Fact]
    public void The_scores_of_a_job_are_those_of_the_version_that_it_names_also_after_a_revert()
    {
        foreach (var (run, accuracy) in new[] { (1, 0.7), (2, 0.8) })
        {
            _job.Send(ScriptedFleet.Job());
            Assert.Null(_job.Status.ScoredVersion);
            _job.Complete(run, accuracy);
            _job.Make(10 + run);
        }

        Assert.Equal((Name(12), 0.8), (_job.Status.ScoredVersion, _job.Status.Accuracy));
        _job.Send(Revert);
        Assert.Equal((Name(11), 0.7, null), (_job.Status.ScoredVersion, _job.Status.Accuracy, _job.Status.FormerAccuracy));
        _job.Send("""{"state":"withdrawn","version":"0000000b"}""");
        Assert.Equal((null, null), (_job.Status.ScoredVersion, _job.Status.Accuracy));
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void A_revert_takes_back_only_a_stopped_run_and_the_next_one_the_current_version(bool isSubmittedAgain)
    {
        Run(1);
        Run(2);
        _job.Send(ScriptedFleet.Job());
        _job.Learn(3);
        _job.Stop();
        if (isSubmittedAgain)
        {
            _job.Send(ScriptedFleet.Job());
        }

        _job.Send(Revert);
        Assert.Equal((Hash(2), "12 Current, 11 Accepted", Hash(12)), (Fetched, _job.Versions, _job.Offered("user")[0]));
        Assert.Equal((null, null), (_job.Status.Refusal, _job.Status.Withdrawn));

        _job.Send(Revert);
        Assert.Equal((Hash(1), "12 Withdrawn, 11 Current"), (Fetched, _job.Versions));
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void A_revert_passes_over_a_stopped_run_to_the_only_version(bool isSubmittedAgain)
    {
        Run(1);
        _job.Send(ScriptedFleet.Job());
        _job.Learn(2);
        _job.Stop();
        if (isSubmittedAgain)
        {
            _job.Send(ScriptedFleet.Job());
        }

        Assert.Equal((Hash(2), Hash(11)), (Fetched, _job.Offered("user")[0]));

        _job.Send(Revert);
        Assert.Equal((Hash(1), "11 Current", null), (Fetched, _job.Versions, _job.Status.Refusal));
    }

    [Fact]
    public void A_model_that_is_learned_again_displaces_none_and_the_job_completes_when_it_has_its_name()
    {
        _job.Fleet.Core.Models.CanMake = true;
        Enumerable.Range(1, 5).ToList().ForEach(run => Run(run));
        _job.Send(ScriptedFleet.Job());
        _job.Complete(6);
        Assert.Equal(JobPhase.Running, _job.Status.State);

        _job.Make(13);

        Assert.Equal(
            (JobPhase.Completed, "13 Current, 15 Accepted, 14 Accepted, 12 Accepted, 11 Accepted"),
            (_job.Status.State, _job.Versions)
        );
    }

    [Fact]
    public async Task A_large_predictor_is_built_only_for_a_monitor_which_may_use_the_name_of_the_checkpoint()
    {
        var token = TestContext.Current.CancellationToken;
        var job = new RepeatingJob("{}");
        job.Complete(1);
        var order = Assert.Single(job.Fleet.Last.Models);
        var blobs = new MemoryStateStore().BlobsOf(new("controller_0"));
        await blobs.PutAsync(new(job.Fleet.Content[order.Document]), token);
        var large = order with { Checkpoint = await blobs.PutAsync(new(new byte[4_000_001]), token) };
        var maker = new ModelMaker(blobs, static (_, _, _) => throw new InvalidOperationException("no monitor needs it"));

        job.Fleet.Core.Models.Made(order, await maker.MakeAsync(large, token));
        Assert.Empty(job.Fleet.Review().Last.Models);
        Assert.Equal("1 Current", job.Versions);

        job.Fleet.Up(ScriptedFleet.Birth("user") with { Uses = [Name(1)] }).Review();
        job.Make(11);
        Assert.Equal(Hash(11), job.Fleet.TaskOf("user")?.Models?[Name(1)]);
    }

    [Fact]
    public void A_state_has_as_many_versions_as_fit_and_loses_nothing_for_them()
    {
        Run(1);
        var status = _job.Status with
        {
            Reason = new('r', 700),
            Versions = [.. Enumerable.Repeat(_job.Status.Versions![0], 40)],
            VersionCount = 40,
        };

        var json = JobStatusText.Write(status);

        var read = FleetJson.Read(json, FleetJson.Default.JobStatus)!;
        Assert.InRange(json.Length, 3500, 4096);
        Assert.Equal((status.Reason, 40), (read.Reason, read.VersionCount));
        Assert.InRange(read.Versions!.Count, 20, 39);
    }

    private void Run(int number, long bytes = 1000)
    {
        _job.Send(ScriptedFleet.Job());
        _job.Complete(number);
        _job.Make(10 + number, bytes);
    }
}
