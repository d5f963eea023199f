using FlameEdge.Agent;
using FlameEdge.Channels;
using FlameEdge.Control.Fleet;
using FlameEdge.Telemetry;

namespace FlameEdge.Tests.Agent;

/// <summary>What an agent says fits a retained notice, however much there is to say.</summary>
public class NoticeSizeTests
{
    [Fact]
    public void A_birth_with_a_thousand_datasets_lists_what_fits_and_counts_all()
    {
        var json = NoticeSize.Fit(AgentBench.FactsOf(datasets: 1000).Birth);

        var birth = FleetJson.Read(json, FleetJson.Default.AgentBirth)!;
        Assert.InRange(json.Length, BulletinTopic.MaximumRetainedBytes - 200, BulletinTopic.MaximumRetainedBytes);
        Assert.Equal(1000, birth.DatasetCount);
        Assert.Equal("dataset-0", birth.Datasets[0].Name);
    }

    [Fact]
    public void Figures_of_telemetry_leave_a_birth_before_its_datasets_do()
    {
        var figures = new TelemetryFigures
        {
            Messages = 1,
            Rows = Enumerable.Range(0, 20).ToDictionary(index => $"class {index}", index => index, StringComparer.Ordinal),
            Dropped = new Dictionary<string, long>(StringComparer.Ordinal),
        };
        var facts = AgentBench.FactsOf(datasets: 20).Birth;

        var few = FleetJson.Read(
            NoticeSize.Fit(facts with { Telemetry = new Dictionary<string, TelemetryFigures>(StringComparer.Ordinal) { ["a"] = figures } }),
            FleetJson.Default.AgentBirth
        )!;
        var many = NoticeSize.Fit(
            facts with
            {
                Telemetry = Enumerable
                    .Range(0, 30)
                    .ToDictionary(
                        index => $"{index}",
                        index => figures with { Messages = index == 29 ? 0 : 1_000_000_000 },
                        StringComparer.Ordinal
                    ),
            }
        );

        Assert.Equal((20, 19), (few.Datasets.Count, few.Telemetry!["a"].Rows["class 19"]));
        var summary = FleetJson.Read(many, FleetJson.Default.AgentBirth)?.TelemetrySummary;
        Assert.Equal((30, 1, "29"), (summary?.Count, summary?.Faulty, summary?.Worst?.Keys.Single()));
        Assert.Equal(NoticeSize.Fit(facts with { TelemetrySummary = summary }), many);
    }

    [Fact]
    public void The_status_of_webhooks_leaves_a_birth_before_its_datasets_do()
    {
        var birth = AgentBench.FactsOf(datasets: 1000).Birth;

        Assert.Equal(NoticeSize.Fit(birth), NoticeSize.Fit(birth with { Notify = [new() { IsWell = true, Text = "accepted" }] }));
    }

    [Fact]
    public void The_fault_of_a_webhook_stays_in_a_full_birth()
    {
        WebhookReport[] reports = [new() { IsWell = true, Text = "accepted" }, new() { IsWell = false, Text = new('€', 250) }];

        var json = NoticeSize.Fit(AgentBench.FactsOf(datasets: 1000).Birth with { Notify = reports });

        Assert.InRange(json.Length, 1, BulletinTopic.MaximumRetainedBytes);
        Assert.Equal(reports[1..], FleetJson.Read(json, FleetJson.Default.AgentBirth)?.Notify);
    }

    [Fact]
    public void The_log_gets_only_the_room_that_is_left_and_keeps_its_newest_lines()
    {
        AgentLogLine[] log = [.. "abcdefghij".Select(static letter => new AgentLogLine(DateTimeOffset.UnixEpoch, new(letter, 400)))];
        var full = AgentBench.FactsOf(datasets: 1000).Birth;

        var json = NoticeSize.Fit(AgentBench.FactsOf(datasets: 20).Birth with { Log = log });

        var birth = FleetJson.Read(json, FleetJson.Default.AgentBirth)!;
        Assert.InRange(json.Length, 1, BulletinTopic.MaximumRetainedBytes);
        Assert.InRange(birth.Log!.Count, 1, 9);
        Assert.Equal(log.TakeLast(birth.Log.Count), birth.Log);
        Assert.Equal(20, birth.Datasets.Count);
        Assert.Equal(NoticeSize.Fit(full), NoticeSize.Fit(full with { Log = log }));
    }

    [Fact]
    public void A_state_with_a_hundred_workers_lists_who_does_not_run_first_and_counts_all()
    {
        var state = new AgentState
        {
            Agent = "edge",
            Incarnation = 1,
            State = AgentCondition.Busy,
            Config = new ConfigReport("0123", [new("name", new string('x', 500))], []),
            Work =
            [
                .. Enumerable
                    .Range(0, 100)
                    .Select(index => new WorkReport
                    {
                        Job = "study",
                        Generation = "0123456789ab",
                        Worker = $"trainer_{index}",
                        Attempt = 1,
                        Phase = index == 99 ? WorkPhase.Failed : WorkPhase.Running,
                        Reason = index == 99 ? new string('y', 999) : null,
                    }),
            ],
        };

        var json = NoticeSize.Fit(state);

        var cut = FleetJson.Read(json, FleetJson.Default.AgentState)!;
        Assert.InRange(json.Length, BulletinTopic.MaximumRetainedBytes - 300, BulletinTopic.MaximumRetainedBytes);
        Assert.Equal(("trainer_99", 200), (cut.Work[0].Worker, cut.Work[0].Reason!.Length));
        Assert.Equal((99, 1), (cut.WorkCount!["running"], cut.WorkCount["failed"]));
    }

    [Fact]
    public void What_sites_know_leaves_a_state_before_its_workers_do()
    {
        SiteClass[] known = [.. Enumerable.Range(0, 16).Select(static index => new SiteClass($"fault {index}", 100) { From = "gateway" })];
        WorkReport site = new()
        {
            Job = "job",
            Generation = "0123456789ab",
            Worker = "site_0",
            Attempt = 1,
            Phase = WorkPhase.Running,
        };
        WorkReport[] work = [.. Enumerable.Repeat(site with { Known = known }, 8)];

        var json = NoticeSize.Fit(
            new AgentState
            {
                Agent = "edge",
                Incarnation = 1,
                State = AgentCondition.Busy,
                Work = work,
            }
        );

        var cut = FleetJson.Read(json, FleetJson.Default.AgentState)!;
        Assert.InRange(json.Length, 0, BulletinTopic.MaximumRetainedBytes);
        Assert.Equal((8, null, null), (cut.Work.Count, cut.WorkCount, cut.Work[^1].Known));
        Assert.Equal(known, cut.Work[0].Known);
    }

    [Fact]
    public void Labels_that_leave_no_room_are_cut_too()
    {
        var labels = Enumerable.Range(0, 500).ToDictionary(index => $"label-{index}", _ => new string('v', 60), StringComparer.Ordinal);

        var json = NoticeSize.Fit(AgentBench.FactsOf(datasets: 3).Birth with { Labels = labels });

        Assert.InRange(json.Length, 1, BulletinTopic.MaximumRetainedBytes);
        Assert.Equal(3, FleetJson.Read(json, FleetJson.Default.AgentBirth)!.DatasetCount);
    }
}
