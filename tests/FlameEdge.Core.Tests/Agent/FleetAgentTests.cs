using System.Text;
using FlameEdge.Channels;
using FlameEdge.Control.Fleet;
using FlameEdge.Control.Gates;
using FlameEdge.Diagnostics;
using FlameEdge.Federated.Agreement;
using FlameEdge.Models.Description;
using FlameEdge.State;
using FlameEdge.Testing;
using FlameEdge.Topology;
using FlameEdge.Waiting;

namespace FlameEdge.Tests.Agent;

/// <summary>What an agent does with its task, whatever happens around it.</summary>
[Collection(VirtualClock.Alone)]
[Trait("group", "all")]
public sealed class FleetAgentTests : IAsyncLifetime
{
    private readonly AgentBench _bench = new();

    public ValueTask InitializeAsync() => ValueTask.CompletedTask;

    public ValueTask DisposeAsync() => _bench.DisposeAsync();

    [Fact]
    public async Task Listed_work_runs_and_the_same_task_again_starts_nothing_twice()
    {
        await RunBothAsync();

        await _bench.TaskAsync(1, AgentBench.Job(Document));
        await _bench.TaskAsync(2, AgentBench.Job(Document));
        await _bench.UntilAsync(() => _bench.Said()!.Revision == 2, "the second task was not taken");

        Assert.Equal((1, 1), (_bench.Runs.Started("trainer_0"), _bench.Runs.Started("aggregator_0")));
        Assert.Equal(AgentCondition.Busy, _bench.Said()!.State);
    }

    [Fact]
    public async Task An_unexpected_exception_leaves_its_type_and_stack_only_in_the_local_log()
    {
        await RunBothAsync();

        _bench.Runs.FailOnce("trainer_0", new InvalidCastException("secret"));
        await _bench.UntilAsync(() => _bench.Is("trainer_0", WorkPhase.Failed), "the failure was not reported");

        Assert.Matches(@"InvalidCastException: secret\s+at ", string.Join('\n', _bench.Log.Errors));
        Assert.DoesNotContain("   at ", _bench.Report("trainer_0")?.Reason, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_new_worker_reads_files_by_the_current_rules()
    {
        var document = await _bench.ServeAsync();
        await _bench.StartAsync();

        await _bench.TaskAsync(1, AgentBench.Job(document));
        await _bench.UntilAsync(() => _bench.Runs.IsRunning("trainer_0"), "the trainer does not run");

        var store = new DescriptionStore(_bench.Folders.Open(Assert.Single(_bench.Folders.List())), "trainer_0");
        Assert.Equal(DataRules.Current, await store.RulesAsync(TestContext.Current.CancellationToken));
    }

    [Theory]
    [InlineData(0, "upgrade the controller:")]
    [InlineData(Protocol.Number + 1, "upgrade edge")]
    public async Task Under_a_controller_of_another_release_workers_wait_with_their_state_and_name_the_remedy(int protocol, string remedy)
    {
        var document = await _bench.ServeAsync();
        await _bench.StartAsync();
        await _bench.TaskAsync(1, AgentBench.Job(document));
        await _bench.UntilAsync(() => _bench.Runs.IsRunning("trainer_0"), "the trainer does not run");

        _bench.TaskProtocol = protocol;
        await _bench.TaskAsync(2, AgentBench.Job(document));
        await _bench.UntilAsync(() => _bench.Report("trainer_0")?.Phase == WorkPhase.Waiting, "the trainer does not wait");
        await _bench.UntilAsync(() => _bench.Said()?.State == AgentCondition.Alert, "the agent has no alert");

        Assert.StartsWith(remedy, _bench.Report("trainer_0")?.Reason, StringComparison.Ordinal);
        Assert.StartsWith(remedy, _bench.Said()?.Reason, StringComparison.Ordinal);
        Assert.False(_bench.Runs.IsRunning("trainer_0"));
        Assert.Single(_bench.Folders.List());

        _bench.TaskProtocol = Protocol.Number;
        await _bench.TaskAsync(3, AgentBench.Job(document));
        await _bench.UntilAsync(() => _bench.Runs.Started("trainer_0") == 2 && _bench.Said()?.Reason is null, "the trainer does not go on");
    }

    [Fact]
    public async Task What_a_full_queue_drops_is_published_in_the_metrics()
    {
        var queue = Queues.DropOldest<int>(1, "published");
        Assert.All([1, 2, 3], item => queue.Writer.TryWrite(item));

        await _bench.StartAsync();

        var topic = BulletinTopic.OfFleet(AgentBench.Edge, BulletinKind.Metrics);
        await _bench.UntilAsync(() => _bench.Board.Posted.Any(notice => notice.Topic == topic), "no metrics were posted");
        var metrics = FleetJson.Read(_bench.Board.Posted.First(notice => notice.Topic == topic).Json.Span, FleetJson.Default.AgentMetrics);
        Assert.Equal(2, metrics?.QueueDrops?["published"]);
    }

    [Fact]
    public async Task The_last_loss_of_the_broker_stands_in_the_state_and_a_name_that_others_use_is_an_alert()
    {
        await _bench.StartAsync();

        _bench.Link.LastLoss = new ConnectionLoss(_bench.Time.GetUtcNow(), "the broker closed it");
        await _bench.UntilAsync(() => _bench.Said()!.LastLoss?.Reason == _bench.Link.LastLoss.Reason, "the loss was not posted");
        _bench.Link.Alert = "another client uses the name edge";
        await _bench.UntilAsync(() => _bench.Said()!.State == AgentCondition.Alert, "the alert was not posted");

        Assert.Equal(_bench.Link.Alert, _bench.Said()!.Reason);
    }

    [Fact]
    public async Task The_alert_that_a_second_agent_has_the_same_name_ends_when_that_one_is_gone()
    {
        await _bench.StartAsync();
        _bench.Time.Advance(TimeSpan.FromSeconds(11)); // By now the birth of a former run would have come.
        var birth = FleetJson.Read(
            _bench.Board.Posted.Last(notice => notice.Topic == BulletinTopic.OfFleet(AgentBench.Edge, BulletinKind.Birth)).Json.Span,
            FleetJson.Default.AgentBirth
        )!;
        foreach (var run in new[] { 98, 99 })
        {
            await _bench.Board.PostAsync(
                BulletinTopic.OfFleet(AgentBench.Edge, BulletinKind.Birth),
                FleetJson.Write(birth with { Session = "twin", Incarnation = run }, FleetJson.Default.AgentBirth),
                CancellationToken.None
            );
            await _bench.UntilAsync(
                () =>
                    _bench.Said() is { State: AgentCondition.Alert, Reason: { } reason }
                    && reason.Contains($"(run {run})", StringComparison.Ordinal),
                "the alert was not posted"
            );
            _bench.Time.Advance(TimeSpan.FromMinutes(4));
        }

        Assert.Equal(AgentCondition.Alert, _bench.Said()!.State);
        _bench.Time.Advance(TimeSpan.FromMinutes(1));
        await _bench.UntilAsync(() => _bench.Said()!.State == AgentCondition.Ready, "the alert stays");
    }

    [Fact]
    public async Task A_restarted_agent_takes_down_what_an_aggregator_reported_that_has_moved_away()
    {
        await RunBothAsync();
        var topic = BulletinTopic.OfJob(new("study"), AgentBench.Edge, BulletinKind.State);
        await _bench.Board.PostAsync(topic, """{"state":"running"}"""u8.ToArray(), CancellationToken.None);
        await _bench.KillAsync();
        await _bench.StartAsync();

        await _bench.TaskAsync(2);

        await _bench.UntilAsync(() => _bench.Board.Posted.Last(notice => notice.Topic == topic).Json.IsEmpty, "the notice still stands");
    }

    [Fact]
    public async Task A_lower_epoch_is_refused_and_told_and_so_is_an_older_revision()
    {
        var document = await _bench.ServeAsync();
        await _bench.StartAsync();
        await _bench.TaskAsync(epoch: 5, revision: 3, AgentBench.Job(document));
        await _bench.UntilAsync(() => _bench.Said()!.Revision == 3 && _bench.Runs.IsRunning("trainer_0"), "the work does not run");

        await _bench.TaskAsync(epoch: 4, revision: 9);
        await _bench.TaskAsync(epoch: 5, revision: 2);
        await _bench.UntilAsync(() => Refusals() == 2, "the refusals were not told");

        Assert.Equal((5L, 3L), (_bench.Said()!.Epoch, _bench.Said()!.Revision));
        Assert.True(_bench.Runs.IsRunning("trainer_0"));
    }

    [Fact]
    public async Task The_highest_epoch_is_remembered_over_a_restart()
    {
        await _bench.StartAsync();
        await _bench.TaskAsync(epoch: 7, revision: 1);
        await _bench.UntilAsync(() => _bench.Said()!.Epoch == 7, "the task was not taken");
        await _bench.KillAsync();
        await _bench.TaskAsync(epoch: 6, revision: 1);

        await _bench.StartAsync();
        await _bench.UntilAsync(() => Refusals() == 1, "the lower epoch was not refused");

        Assert.Equal(7, _bench.Said()!.Epoch);
    }

    [Fact]
    public async Task An_old_task_that_is_sent_again_after_a_restart_is_refused()
    {
        await _bench.StartAsync();
        await _bench.TaskAsync(epoch: 7, revision: 4);
        await _bench.UntilAsync(() => _bench.Said()!.Revision == 4, "the task was not taken");
        await _bench.KillAsync();
        await _bench.TaskAsync(epoch: 7, revision: 3, AgentBench.Job(await _bench.ServeAsync()));

        await _bench.StartAsync();
        await _bench.UntilAsync(() => Refusals() == 1, "the older revision was not refused");

        Assert.Equal(0, _bench.Runs.Started("trainer_0"));
    }

    [Fact]
    public async Task A_controller_that_is_taken_off_the_list_is_refused_and_its_epoch_binds_nobody()
    {
        _bench.Senders = new() { Controllers = ["controller", "other"] };
        await _bench.StartAsync();
        await _bench.TaskAsync("other", epoch: 9000, revision: 1);
        await _bench.UntilAsync(() => _bench.Said()!.Epoch == 9000, "the task was not taken");

        _bench.Senders = new() { Controllers = ["controller"] };
        await _bench.TaskAsync("other", epoch: 9001, revision: 1);
        await _bench.UntilAsync(() => Refusals() == 1, "the controller was not refused");
        await _bench.TaskAsync(epoch: 3, revision: 1);
        await _bench.UntilAsync(() => _bench.Said()!.Epoch == 3, "the listed controller is not obeyed");
    }

    [Theory]
    [InlineData("not JSON")]
    [InlineData("""{"controller":"edge","epoch":5,"session":"x"}""")]
    [InlineData(
        """{"agent":"edge","incarnation":1,"session":"x","version":"x","hardware":{"architecture":"x64","cores":1"""
            + ""","memoryBytes":1,"freeStorageBytes":1},"limits":{}}"""
    )]
    public async Task A_birth_that_is_overwritten_is_posted_again(string text)
    {
        await _bench.StartAsync();
        _bench.Time.Pass(TimeSpan.FromSeconds(12));
        await _bench.Board.PostAsync(Birth, Encoding.UTF8.GetBytes(text), CancellationToken.None);
        await _bench.UntilAsync(
            () =>
                FleetJson.Read(_bench.Board.Posted.Last(notice => notice.Topic == Birth).Json.Span, FleetJson.Default.AgentBirth)?.Version
                == "test",
            "the birth is not repaired"
        );
    }

    [Fact]
    public async Task A_worker_with_data_waits_for_its_full_disk_and_one_without_fails_after_a_minute()
    {
        await RunBothAsync();

        _bench.Runs.FailOnce("trainer_0", new StateException("no space"));
        await _bench.UntilAsync(() => _bench.Is("trainer_0", WorkPhase.Waiting), "it does not wait");
        _bench.Time.Pass(TimeSpan.FromSeconds(6));
        await _bench.UntilAsync(
            () => _bench.Runs.Started("trainer_0") == 2 && _bench.Is("trainer_0", WorkPhase.Running),
            "it does not go on"
        );

        await _bench.UntilAsync(
            () =>
            {
                _bench.Runs.FailOnce("aggregator_0", new StateException("no space"));
                return _bench.Is("aggregator_0", WorkPhase.Failed);
            },
            "no other device can take it"
        );
        Assert.InRange(_bench.Runs.Started("aggregator_0"), 3, 20);
        Assert.True(_bench.Is("trainer_0", WorkPhase.Running));
    }

    [Fact]
    public async Task A_paused_job_stops_and_goes_on_and_one_that_is_gone_is_set_aside()
    {
        await RunBothAsync();

        await _bench.TaskAsync(2, AgentBench.Job(Document, desired: DesiredWork.Pause));
        await _bench.UntilAsync(() => _bench.Is("trainer_0", WorkPhase.Paused) && !_bench.Runs.IsRunning("trainer_0"), "it is not paused");
        Assert.Empty(_bench.Folders.Deleted);

        await _bench.TaskAsync(3, AgentBench.Job(Document));
        await _bench.UntilAsync(
            () => _bench.Runs.Started("trainer_0") == 2 && _bench.Is("trainer_0", WorkPhase.Running),
            "it does not go on"
        );

        await _bench.TaskAsync(4);
        await _bench.UntilAsync(() => _bench.Said() is { Work.Count: 0, SetAsideCount: 1 }, "it is not set aside");
        Assert.Empty(_bench.Folders.Deleted);
        Assert.False(_bench.Runs.IsRunning("trainer_0") || _bench.Runs.IsRunning("aggregator_0"));
    }

    [Fact]
    public async Task A_worker_that_exceeds_the_memory_again_and_again_ends_with_the_figures_and_the_remedy()
    {
        _bench.Gates.Add(new Overrun(_bench.Runs));
        var document = await _bench.ServeAsync();
        await _bench.StartAsync();
        await _bench.TaskAsync(1, AgentBench.Job(document));
        await _bench.UntilAsync(() => _bench.Is("trainer_0", WorkPhase.Failed), "it goes on for ever");

        Assert.Equal(
            "memory: 900 MB in use, at most 600 MB here; it was stopped 3 times for that. Make its model, batch or data smaller, or raise limits.memoryBytes",
            _bench.Report("trainer_0")!.Reason
        );
        Assert.Equal(3, _bench.Runs.Started("trainer_0"));
        Assert.True(_bench.Runs.IsRunning("aggregator_0"));
    }

    [Fact]
    public async Task Work_that_ended_is_not_run_again_after_a_kill_and_work_that_did_not_is()
    {
        await RunBothAsync();
        _bench.Runs.Fail("aggregator_0", "the disk is full");
        await _bench.UntilAsync(() => _bench.Is("aggregator_0", WorkPhase.Failed), "the failure was not told");
        Assert.Equal("the disk is full", _bench.Report("aggregator_0")!.Reason);
        Assert.True(_bench.Runs.IsRunning("trainer_0"));
        await _bench.KillAsync();

        await _bench.StartAsync();
        await _bench.UntilAsync(
            () => _bench.Runs.Started("trainer_0") == 2 && _bench.Is("aggregator_0", WorkPhase.Failed),
            "the trainer was not resumed"
        );

        Assert.Equal(1, _bench.Runs.Started("aggregator_0"));
        await _bench.TaskAsync(2, AgentBench.Job(Document, attempt: 2));
        await _bench.UntilAsync(() => _bench.Runs.Started("aggregator_0") == 2, "a new attempt was not started");
        Assert.False(_bench.Runs.HasOverlapped);
    }

    [Fact]
    public async Task Nothing_starts_before_a_task_was_read()
    {
        await RunBothAsync();
        await _bench.KillAsync();
        await _bench.Board.ClearAsync(BulletinTopic.OfFleet(AgentBench.Edge, BulletinKind.Task), TestContext.Current.CancellationToken);

        await _bench.StartAsync();
        _bench.Time.Pass(TimeSpan.FromSeconds(5));

        Assert.Equal(1, _bench.Runs.Started("trainer_0"));
        Assert.Equal(AgentCondition.Ready, _bench.Said()!.State);
    }

    [Fact]
    public async Task Silence_beyond_the_lease_stops_who_could_run_elsewhere_and_the_task_is_read_anew_before_it_starts_again()
    {
        await RunBothAsync();

        _bench.Link.Break();
        await _bench.UntilAsync(() => !_bench.Runs.IsRunning("aggregator_0"), "it runs on without a lease");
        Assert.True(_bench.Runs.IsRunning("trainer_0"));

        // It was given away meanwhile.
        await _bench.Board.ClearAsync(BulletinTopic.OfFleet(AgentBench.Edge, BulletinKind.Task), TestContext.Current.CancellationToken);
        _bench.Link.Mend();
        _bench.Time.Pass(TimeSpan.FromSeconds(5));
        Assert.Equal(1, _bench.Runs.Started("aggregator_0"));

        await _bench.TaskAsync(2, AgentBench.Job(Document));
        await _bench.UntilAsync(() => _bench.Runs.IsRunning("aggregator_0"), "it does not start again");
        Assert.Equal((2, 1), (_bench.Runs.Started("aggregator_0"), _bench.Runs.Started("trainer_0")));
    }

    [Theory]
    [InlineData(15, 14)]
    [InlineData(1.5, 0.75)]
    public async Task A_leased_worker_stops_before_its_lease_is_over_and_not_sooner_than_it_must(double lease, double stop)
    {
        Document = await _bench.ServeAsync();
        await _bench.StartAsync();
        await _bench.TaskAsync(1, AgentBench.Job(Document) with { LeaseSeconds = lease });
        await _bench.UntilAsync(() => _bench.Runs.IsRunning("aggregator_0") && _bench.Runs.IsRunning("trainer_0"), "the work does not run");
        _bench.Time.Pass(TimeSpan.FromSeconds(2.5));

        _bench.Link.Break();
        _bench.Time.Pass(TimeSpan.FromSeconds(stop - 0.25));
        _bench.Time.Pass(TimeSpan.FromSeconds(0.24));
        Assert.True(_bench.Runs.IsRunning("aggregator_0"));

        // No time passes any more: it stops at this moment or never.
        _bench.Time.Pass(TimeSpan.FromSeconds(0.01));
        Assert.False(_bench.Runs.IsRunning("aggregator_0"), "it runs on when it must stop");
        Assert.True(_bench.Runs.IsRunning("trainer_0"));
    }

    [Fact]
    public async Task A_worker_that_does_not_end_its_step_is_told_of_and_holds_up_no_other_job()
    {
        await RunBothAsync();
        _bench.Runs.Linger("trainer_0");
        var other = await _bench.ServeAsync("other");

        await _bench.TaskAsync(2, AgentBench.Job(other, job: "other", workers: "aggregator_0"));
        await _bench.UntilAsync(
            () => _bench.Said()!.Revision == 2 && _bench.Runs.Started("aggregator_0") == 2,
            "the other job waits for it"
        );
        await _bench.UntilAsync(() => _bench.Report("trainer_0")?.Reason == "stops; its current step has not ended yet", "nobody is told");

        // Listed again, it waits until the former run is over.
        await _bench.TaskAsync(
            3,
            AgentBench.Job(other, job: "other", workers: "aggregator_0"),
            AgentBench.Job(Document, workers: "trainer_0")
        );
        await _bench.UntilAsync(() => _bench.Said()!.Revision == 3, "the third task was not taken");
        _bench.Time.Pass(TimeSpan.FromSeconds(10));
        Assert.True(_bench.Agent!.SinceTurn <= TimeSpan.FromSeconds(2), "the watchdog would end it");
        Assert.Equal((1, 0), (_bench.Runs.Started("trainer_0"), _bench.Folders.Deleted.Count));

        _bench.Runs.Release("trainer_0");
        await _bench.UntilAsync(() => _bench.Runs.Started("trainer_0") == 2, "it does not start again");
        Assert.False(_bench.Runs.HasOverlapped);
    }

    [Fact]
    public async Task Workers_beyond_a_limit_set_while_it_runs_wait_and_none_is_started_twice_into_the_same_place()
    {
        var sources = new GateSources { StateFolder = _bench.Data.Path, Running = () => _bench.Agent?.Running ?? [] };
        _bench.Gates.Add(new WorkerCountGate(1, sources));
        Document = await _bench.ServeAsync();
        await _bench.StartAsync();
        await _bench.TaskAsync(1, AgentBench.Job(Document));
        await _bench.UntilAsync(
            () =>
                _bench.Said()!.Work.Count(report => report.Phase == WorkPhase.Waiting) == 1
                && _bench.Said()!.Work.Count(report => report.Phase == WorkPhase.Running) == 1,
            "not one of two runs"
        );

        _bench.Gates.Clear();
        _bench.Agent!.Change(_bench.Facts);
        await _bench.UntilAsync(
            () => _bench.Runs.IsRunning("trainer_0") && _bench.Runs.IsRunning("aggregator_0"),
            "the other does not start under the new limit"
        );
    }

    [Fact]
    public async Task A_dataset_that_is_collected_on_board_is_data()
    {
        _bench.Facts = _bench.Facts with { Collected = new HashSet<DatasetId> { new("d") } };
        Document = await _bench.ServeAsync(dataset: "\"d\"");
        await _bench.StartAsync();
        await _bench.TaskAsync(1, AgentBench.Job(Document, workers: "trainer_0"));

        await _bench.UntilAsync(() => _bench.Runs.IsRunning("trainer_0"), "it waits for data that is there");
    }

    [Fact]
    public async Task A_gate_holds_work_for_now_and_opens_by_itself_and_one_for_good_refuses()
    {
        var gate = new Gate { Hold = new WorkHold("training only from 22:00 to 06:00, it is 12:00", IsForGood: false) };
        _bench.Gates.Add(gate);
        Document = await _bench.ServeAsync();
        await _bench.StartAsync();
        await _bench.TaskAsync(1, AgentBench.Job(Document, workers: "trainer_0"));
        await _bench.UntilAsync(
            () => _bench.Is("trainer_0", WorkPhase.Waiting) && _bench.Said()!.State == AgentCondition.Sleeping,
            "it is not held"
        );
        Assert.Equal((0, gate.Hold.Reason), (_bench.Runs.Started("trainer_0"), _bench.Report("trainer_0")!.Reason));

        gate.Hold = null;
        await _bench.UntilAsync(() => _bench.Runs.IsRunning("trainer_0"), "the gate opened and nobody went through");
        gate.Hold = new WorkHold("81 °C, at most 80 °C", IsForGood: false);
        await _bench.UntilAsync(() => !_bench.Runs.IsRunning("trainer_0"), "it runs on through a closed gate");
        gate.Hold = new WorkHold("not here", IsForGood: true);
        await _bench.UntilAsync(() => _bench.Is("trainer_0", WorkPhase.Refused), "it is not refused");
    }

    [Theory]
    [InlineData("""{ "name": "d", "path": "/etc/passwd", "label": "y" }""", WorkPhase.Refused, "outside this gateway's data folder")]
    [InlineData("""{ "name": "d", "path": "../secret.csv", "label": "y" }""", WorkPhase.Refused, "outside this gateway's data folder")]
    [InlineData("\"d\"", WorkPhase.Waiting, "waiting for data")]
    public async Task A_job_reads_only_what_the_device_lets_it_read(string dataset, WorkPhase phase, string says)
    {
        Document = await _bench.ServeAsync(dataset: dataset);
        await _bench.StartAsync();
        await _bench.TaskAsync(1, AgentBench.Job(Document));

        await _bench.UntilAsync(() => _bench.Is("trainer_0", phase), "it is not held");

        Assert.Contains(says, _bench.Report("trainer_0")!.Reason, StringComparison.Ordinal);
        Assert.Equal(0, _bench.Runs.Started("trainer_0"));
    }

    [Fact]
    public async Task A_need_that_is_not_met_is_refused_with_the_figure()
    {
        _bench.Facts = _bench.Facts with { Birth = _bench.Facts.Birth with { Programs = ["aggregator"] } };
        Document = await _bench.ServeAsync();
        await _bench.StartAsync();
        await _bench.TaskAsync(1, AgentBench.Job(Document));

        await _bench.UntilAsync(
            () => _bench.Is("trainer_0", WorkPhase.Refused) && _bench.Is("aggregator_0", WorkPhase.Running),
            "the one was not refused, or the other does not run"
        );

        Assert.Equal("program: needs trainer, has aggregator", _bench.Report("trainer_0")!.Reason);
    }

    [Fact]
    public async Task Workers_read_data_within_the_memory_of_the_agent()
    {
        _bench.Facts = _bench.Facts with { Birth = _bench.Facts.Birth with { Limits = new AgentLimits { MemoryBytes = 600_000_000 } } };

        await RunBothAsync();

        Assert.Equal(600_000_000, _bench.Runs.ReadingLimit);
    }

    [Fact]
    public async Task A_model_file_larger_than_the_memory_is_refused_before_it_is_read()
    {
        _bench.Facts = _bench.Facts with { Birth = _bench.Facts.Birth with { Limits = new AgentLimits { MemoryBytes = 600_000_000 } } };
        using (var file = File.Create(_bench.Data["large.onnx"]))
        {
            file.SetLength(700_000_000); // Without content: it takes no room.
        }

        Document = await _bench.ServeAsync(model: """{ "kind": "onnx", "path": "large.onnx" }""");
        await _bench.StartAsync();
        await _bench.TaskAsync(1, AgentBench.Job(Document));

        await _bench.UntilAsync(() => _bench.Is("trainer_0", WorkPhase.Refused), "it is not refused");

        Assert.Contains("the model needs at least 700 MB", _bench.Report("trainer_0")!.Reason, StringComparison.Ordinal);
        Assert.Equal(0, _bench.Runs.Started("trainer_0"));
    }

    [Theory]
    [InlineData(true, null)]
    [InlineData(false, "it has ended with an error; see its log")]
    public async Task Its_last_state_has_a_reason_unless_it_was_stopped_on_purpose(bool isWanted, string? reason)
    {
        _bench.IsStopWanted = isWanted;
        await _bench.StartAsync();

        await _bench.StopAsync();

        Assert.Equal((AgentCondition.Disconnected, reason), (_bench.Said()!.State, _bench.Said()!.Reason));
    }

    [Fact]
    public async Task Each_run_is_newer_than_the_last_even_where_the_disk_has_forgotten_it()
    {
        await _bench.StartAsync();
        await _bench.StopAsync();
        await _bench.StartAsync();
        await _bench.UntilAsync(() => _bench.Said()!.Incarnation == 2, "the second run is not newer");
        Assert.Equal(
            AgentCondition.Disconnected,
            FleetJson
                .Read(
                    _bench
                        .Board.Posted.Where(notice => notice.Topic.Kind == BulletinKind.State)
                        .Select(notice => notice.Json)
                        .First(json => FleetJson.Read(json.Span, FleetJson.Default.AgentState)!.State == AgentCondition.Disconnected)
                        .Span,
                    FleetJson.Default.AgentState
                )!
                .State
        );
        await _bench.StopAsync();

        _bench.State = new MemoryStateStore();
        await _bench.StartAsync();

        await _bench.UntilAsync(() => _bench.Said()!.Incarnation == 3, "a wiped disk began anew");
    }

    [Theory]
    [InlineData("not JSON")]
    [InlineData(
        """{"epoch":1,"revision":1"""
            + ""","controller":"c","jobs":[{"job":"../x","generation":"0123456789ab","document":"","desired":"run","leaseSeconds":1"""
            + ""","workers":{}}]}"""
    )]
    [InlineData("""{"epoch":1,"revision":1,"controller":"c/d","jobs":[]}""")]
    public async Task A_text_that_is_no_task_changes_nothing(string text)
    {
        await RunBothAsync();

        await _bench.Board.PostAsync(
            BulletinTopic.OfFleet(AgentBench.Edge, BulletinKind.Task),
            System.Text.Encoding.UTF8.GetBytes(text),
            TestContext.Current.CancellationToken
        );
        await _bench.UntilAsync(() => Refusals() == 1, "nobody was told");

        Assert.True(_bench.Runs.IsRunning("trainer_0"));
    }

    private string Document { get; set; } = string.Empty;

    private async Task RunBothAsync()
    {
        Document = await _bench.ServeAsync();
        await _bench.StartAsync();
        await _bench.TaskAsync(1, AgentBench.Job(Document));
        await _bench.UntilAsync(
            () =>
                _bench.Is("trainer_0", WorkPhase.Running)
                && _bench.Is("aggregator_0", WorkPhase.Running)
                && _bench.Runs.IsRunning("trainer_0")
                && _bench.Runs.IsRunning("aggregator_0"),
            "the work does not run"
        );
    }

    private int Refusals() =>
        _bench.Board.Posted.Count(notice => notice.Topic == BulletinTopic.OfFleet(AgentBench.Edge, BulletinKind.Event));

    private static BulletinTopic Birth => BulletinTopic.OfFleet(AgentBench.Edge, BulletinKind.Birth);

    private sealed class Gate : IWorkGate
    {
        public WorkHold? Hold { get; set; }

        public WorkHold? Judge(JobSpec job, WorkerPlan worker) => worker.Dataset is null ? null : Hold;
    }

    // Memory is exceeded as soon as the trainer runs, and free again without it.
    private sealed class Overrun(Runs runs) : IWorkGate
    {
        public WorkHold? Judge(JobSpec job, WorkerPlan worker) =>
            worker.Dataset is not null && runs.IsRunning(worker.Id.Value)
                ? new("memory: 900 MB in use, at most 600 MB here", IsForGood: false)
                : null;
    }
}
