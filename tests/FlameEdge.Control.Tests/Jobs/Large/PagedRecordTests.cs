using System.Text;
using System.Text.Json;
using System.Text.Json.Nodes;
using FlameEdge.Control.Fleet;
using FlameEdge.Control.Jobs;
using FlameEdge.Control.Jobs.Controlling;
using FlameEdge.Control.Jobs.Life;
using FlameEdge.Diagnostics;

namespace FlameEdge.Tests.Control.Jobs.Large;

/// <summary>The record of a large job is stored in pages.</summary>
public sealed class PagedRecordTests
{
    private const int Agents = 600;

    [Fact]
    public void A_change_of_one_worker_writes_one_page_and_a_small_record()
    {
        var fleet = LargeFleet.Running(Agents);
        var before = fleet.Core.Used();
        fleet.Report(LargeFleet.Name(599), WorkPhase.Done, only: worker => worker.StartsWith("trainer", StringComparison.Ordinal));
        fleet.Review();

        var (hash, page) = Assert.Single(fleet.Last.Content);
        Assert.InRange(JsonElement.Parse(page).GetArrayLength(), 128, 256);
        Assert.InRange(Assert.Single(fleet.Last.Changes).Document!.Value.Length, 1, 2000);
        Assert.True(fleet.Last.HasWaste);
        Assert.Equal([hash], fleet.Core.Used().Except(before));
        Assert.Single(before.Except(fleet.Core.Used()));
    }

    [Fact]
    public void A_device_that_joins_the_first_group_moves_no_worker_of_other_pages()
    {
        var fleet = LargeFleet.Running(Agents);
        var before = RecordOf(fleet).Pages!;
        fleet.Up(LargeFleet.Birth(Agents, group: 0)).Review();

        Assert.Single(RecordOf(fleet).Pages!.Workers.Except(before.Workers));
        Assert.Single(RecordOf(fleet).Pages!.Joined.Except(before.Joined));
    }

    [Fact]
    public void After_a_restart_the_workers_datasets_and_a_long_text_are_whole()
    {
        var fleet = LargeFleet.Idle(Agents);
        fleet.Wish("demo", $$"""{"description":"{{new string('x', 70_000)}}",{{LargeFleet.Job[1..]}}""");
        fleet.Review().Review();
        Assert.InRange(fleet.Content[RecordOf(fleet).Pages!.Text!].Length, 70_000, 71_000);
        var before = Whole(RecordOf(fleet));

        fleet.Restart();

        Assert.Equal(before, Whole(RecordOf(fleet)));
    }

    [Fact]
    public void A_missing_page_is_reported_with_its_name()
    {
        var fleet = LargeFleet.Running(300);
        var hash = RecordOf(fleet).Pages!.Workers[1];
        fleet.Content.Remove(hash);

        var error = Assert.Throws<StateException>(() => fleet.Restart());

        Assert.Contains($"the file {hash} of job 'demo' is missing or cannot be read", error.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void Each_stored_member_of_a_worker_counts_as_a_change()
    {
        object[] values =
        [
            "x",
            7,
            7.0,
            true,
            ScriptedFleet.Start,
            WorkPhase.Done,
            new Dictionary<string, string>(StringComparer.Ordinal) { ["a"] = "b" },
        ];
        var worker = new WorkerRecord { Id = "trainer_0" };
        Assert.True(WorkerRecord.AreStoredAlike(worker, worker.Copy()));
        Assert.All(ControllerJson.Default.WorkerRecord.Properties.Where(member => member.Get is not null), member =>
        {
            var changed = worker.Copy();
            member.Set!(changed, values.Single(member.PropertyType.IsInstanceOfType));
            Assert.False(WorkerRecord.AreStoredAlike(worker, changed), member.Name);
        });
    }

    // The members that 6f28c15 and 59fe7813 write.
    [Theory]
    [InlineData("", "")]
    [InlineData(
        """ "isByDevice":true,"joined":[],"usedNames":[],"replaced":{},"hasLearned":true,"models":[],"leftModels":[], """,
        """ "tries":0,"wasShort":false,"beganAt":"2026-01-01T00:00:00+00:00","beganAfterRound":2,"isLeaving":false, """
    )]
    public void A_record_that_holds_all_its_workers_opens_whole_and_stays_whole_in_pages(string ofJob, string ofWorker)
    {
        var numbers = Enumerable.Range(0, Agents).ToList();
        var workers = numbers
            .Select(number => Worker($"trainer_{number}", $""" "dataset":"d-{number}", """, number))
            .Prepend(Worker("aggregator_0", "", 0));
        var text = ScriptedFleet.Job(datasets: $"[{string.Join(',', numbers.Select(number => $$"""{"name":"d-{{number}}"}"""))}]");
        var released = $$"""
            {"job":"demo","generation":"0123456789ab","text":{{text}},"files":{},"submitted":"2026-01-01T00:00:00+00:00","wish":"Run",
            "phase":"running","onBoard":[],{{ofJob}}"revision":4,"workers":[{{string.Join(',', workers)}}],
            "nextIndex":{"aggregator":1,"trainer":{{Agents}} },"hasRun":true,"checkpoints":[],"round":3}
            """;
        var first = new ControllerCore(new());
        first.Load(null, [Encoding.UTF8.GetBytes(released)]);
        var effects = first.Review(new(TimeSpan.Zero, ScriptedFleet.Start));
        var stored = effects.Changes.Single(change => change.Collection == ControllerCore.Jobs).Document!.Value.ToArray();

        var second = new ControllerCore(new());
        second.Load(null, [stored], effects.Content.ToDictionary(page => page.Hash, page => page.Content, StringComparer.Ordinal));

        var record = second.Lives["demo"].Record;
        Assert.Equal(3, record.Pages!.Workers.Count);
        Assert.Equal(
            numbers.Select(number => ($"trainer_{number}", $"d-{number}", $"gw-{number}", 1 + (number % 3))),
            record.Workers.Skip(1).Select(worker => (worker.Id, worker.Dataset!, worker.Agent!, worker.Attempt))
        );
        Assert.Equal(Whole(first.Lives["demo"].Record), Whole(record));

        string Worker(string id, string dataset, int number) =>
            $$"""
                {"id":"{{id}}",{{dataset}}"groups":{"param":"default"},"agent":"gw-{{number}}","attempt":{{1 + (number % 3)}},
                "isLeaseSure":false,"failures":0,{{ofWorker}}"refused":{},"phase":"running"}
                """;
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_controller_that_is_killed_between_its_writes_finds_every_worker_in_its_place(bool isAfterCommit)
    {
        await using var bench = new ControllerBench();
        var agents = Enumerable.Range(0, 10).Select(LargeFleet.Name).ToList();
        foreach (var agent in agents)
        {
            await bench.UpAsync(agent, [.. Enumerable.Range(0, 30).Select(number => $"{agent}-{number}")]);
        }

        bench.Start();
        await bench.UntilAsync(() => bench.Controller!.Epoch > 0, "no epoch is claimed");
        await bench.WishAsync(ScriptedFleet.Job(datasets: """[{"name":"all","onBoard":"gw-*"}]"""));
        await bench.UntilAsync(() => Places().Count == 301, "the job is not deployed");
        await bench.StopAsync();
        var before = Places();
        await Task.WhenAll(agents.Select(agent => bench.ReportAsync(agent, WorkPhase.Running)));

        // The first commit is its epoch. The second follows the pages with the reports.
        bench.State.StopAt = bench.State.Commits + 2;
        bench.State.IsAfter = isAfterCommit;
        bench.Start();
        await Assert.ThrowsAsync<StateException>(() => bench.Running);
        await bench.StopAsync();
        bench.Start();
        await bench.UntilAsync(() => bench.Status() is { State: JobPhase.Running, Epoch: 3 }, "the job does not run");

        Assert.Equal(before, Places());

        List<(string Agent, string Worker, int Attempt)> Places() =>
            [
                .. from agent in agents
                from job in bench.TaskOf(agent)?.Jobs ?? []
                from worker in job.Workers
                select (agent, worker.Key, worker.Value),
            ];
    }

    private static JobRecord RecordOf(ScriptedFleet fleet) => fleet.Core.Lives["demo"].Record;

    private static string Whole(JobRecord record)
    {
        var json = JsonNode.Parse(FleetJson.Write(record, ControllerJson.Default.JobRecord))!.AsObject();
        json.Remove("pages");
        return json.ToJsonString();
    }
}
