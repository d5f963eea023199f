using FlameEdge.Agent.Reading;
using FlameEdge.Channels;
using FlameEdge.Channels.InMemory;
using FlameEdge.Data.Code;
using FlameEdge.Diagnostics;
using FlameEdge.Hosting;
using FlameEdge.Hosting.Telemetry;
using FlameEdge.Models;
using FlameEdge.Models.Loading;
using FlameEdge.Mqtt;
using FlameEdge.Rounds;
using FlameEdge.Tasklets;
using FlameEdge.Topology;
using FlameEdge.Waiting;
using Microsoft.Extensions.Logging;

namespace FlameEdge.Running;

/// <summary>One run of a job: broker, workers and results, from start to end.</summary>
internal sealed class JobRun(RunRequest request, JobPlan plan, HostParts parts, ILoggerFactory loggers, TextWriter output)
{
    // With more workers than this, a run spends most of its time on the broker and the disk.
    private const int FewWorkers = 64;

    // All workers share a few cores, so an answer comes only after the others have run. Resending sooner would only lengthen the queue.
    private static readonly TimeSpan s_turnOfWorker = TimeSpan.FromMilliseconds(5);

    // Time for the aggregator's end message to arrive, and for its receivers to pass it on.
    private static readonly TimeSpan s_shutdownGrace = TimeSpan.FromSeconds(5);
    private static readonly TimeSpan s_connectPause = TimeSpan.FromSeconds(5);
    private readonly List<WorkerId> _workers =
        request.Workers.Count == 0
            ? [.. plan.Workers.Select(worker => worker.Id)]
            : [.. request.Workers.Select(name => new WorkerId(name))];
    private ReplayScript? _replay;

    /// <summary>Runs the job to its end. The returned results have no records if the top aggregator runs elsewhere.</summary>
    public async Task<RunResults> RunAsync(Func<Func<IJobObserver, Task>, Task> show, CancellationToken cancellationToken)
    {
        _replay = request.Replay is { } recorded ? RecordedRun.Read(recorded, plan, parts.Roles, Runtime, output) : null;
        var loops = RunLoops.Of(request, plan, _workers, parts.Roles.Kinds);
        await using var folder = await RunFolder.OpenAsync(request, plan, loggers.CreateLogger<RunFolder>(), cancellationToken);
        await using var broker = NeedsBroker() && !request.HasBroker ? await StartBrokerAsync() : null;
        var mqtt = request.Mqtt;
        mqtt.Broker = broker?.Uri ?? mqtt.Broker;
        mqtt.Job = plan.Job.Name.Value;
        mqtt.Transfer.AssemblyFolder = folder.File("state/incoming");
        if (broker is not null && _workers.Count > FewWorkers)
        {
            var transfer = mqtt.Transfer;
            transfer.RepeatAfter = TimeSpan.FromTicks(Math.Max(transfer.RepeatAfter.Ticks, s_turnOfWorker.Ticks * _workers.Count));
            transfer.RepeatAtMost = TimeSpan.FromTicks(Math.Max(transfer.RepeatAtMost.Ticks, transfer.RepeatAfter.Ticks));
        }

        await using var fleet = new MqttFleet(mqtt, request.Time, loggers);
        await using var memory = new MemoryChannelBackend(new MemoryHub());
        var results = new RunResults(folder.Path, plan, Runtime, parts.Tool?.Plots)
        {
            Doubts = request.Doubts,
            Former = FormerResults.In(folder.Path, request, plan.Job),
            Files = loops.WritesFirstWeights ? [RunLoops.StartFile] : [],
        };

        // A replay may find that only the saved job gives the recorded models, so it replaces that job last.
        var saved = new SavedJob(request, output);
        if (_replay is null)
        {
            saved.Write();
        }

        request.JobSaved?.Invoke(saved.FilePath);
        await show(progress => RunWorkersAsync(folder, fleet, memory, loops, results, progress, cancellationToken));
        results.DeleteFormer();
        if (_replay is not null)
        {
            saved.Write();
        }

        foreach (var note in results.Notes)
        {
            output.WriteLine(note);
        }

        if (results.Results.All(static result => result.State == "completed"))
        {
            await folder.CompleteAsync(plan, cancellationToken);
        }

        if (broker is not null && _workers.Count < plan.Workers.Count)
        {
            // Workers in other processes still need this broker to finish.
            await fleet.DisposeAsync();
            await broker.WaitUntilUnusedAsync(s_shutdownGrace);
        }

        return results;
    }

    private async Task RunWorkersAsync(
        RunFolder folder,
        MqttFleet fleet,
        MemoryChannelBackend memory,
        LoopSetup loops,
        RunResults results,
        IJobObserver progress,
        CancellationToken cancellationToken
    )
    {
        var notices = await NoticesAsync(fleet, cancellationToken);
        var events = await EventsAsync(fleet, cancellationToken);
        using var fetched = new FetchedSources(folder.Path, request.Time);
        var loader = request.Loader ?? new DatasetLoader(fetched);
        results.Release = parts.Tool is null ? null : () => loader.Release();
        await using var telemetry = await TelemetryAsync(fleet, folder, cancellationToken);
        await using var paced = RepeatableRounds.AreIn(request, plan, parts.Roles) ? new PacedState(folder.State, request.Time) : null;
        var setup = new JobSetup
        {
            Plan = loops.WritesFirstWeights ? RunLoops.WithFirstWeights(plan, folder, request.IsResume) : plan,
            Loops = loops,
            Route = MessageRoute.Of(request.Mqtt.Transfer.MaximumAssemblyBytes),
            Workers = _workers,
            Roles = parts.Roles,
            Engines = parts.Engines,
            LoadAsync = (spec, token) =>
                spec.Source is null && telemetry?.Has(spec.Id) is true
                    ? LoadTelemetryAsync(telemetry, spec, token)
                    : loader.ReadAsync(spec, ready => ready.Load(spec), token),
            Datasets = new TelemetryDatasets(telemetry, plan.Job.Rounds.Patience, new FileDatasets(loader)),
            State = paced ?? folder.State,
            Backends = request.IsInProcess
                ? new[] { fleet.Name, fleet.Direct.Name, memory.Name }.ToDictionary(
                    static name => name,
                    IChannelBackend (_) => memory,
                    StringComparer.Ordinal
                )
                : new Dictionary<string, IChannelBackend>
                {
                    [fleet.Name] = fleet,
                    [fleet.Direct.Name] = fleet.Direct,
                    [memory.Name] = memory,
                },
            Observer = new ObserverGroup([results, .. notices, .. events, progress]),
            Replay = _replay,
            IsSimulated = request.IsSimulated,
            NeedsTwoClasses = request.NeedsTwoClasses,
            Time = request.Time,
            Loggers = loggers,
        };
        StateNotice? end = null;
        try
        {
            await TaskGroup.RunAsync(cancellationToken, new JobRunner(setup).RunAsync, async token =>
                end = await WaitForEndAsync(fleet, folder, token)
            );
            if (end is not null)
            {
                output.WriteLine(
                    $"the run of these workers is over, although they received no message about it: {end.State} after round {end.Round}"
                );
            }

            if (_workers.Count < plan.Workers.Count)
            {
                await RunEnd.PublishAsync(notices, output, request.Time, cancellationToken);
            }
        }
        catch (UserCodeException error) when (error.Detail is not null)
        {
            throw error.WithDetail();
        }
        finally
        {
            await Task.WhenAll([
                .. events.Select(observer => observer.DisposeAsync().AsTask()),
                .. notices.Select(observer => observer.DisposeAsync().AsTask()),
            ]);
        }
    }

    private async Task<List<JobEvents>> EventsAsync(MqttFleet fleet, CancellationToken cancellationToken)
    {
        List<JobEvents> events = [];
        // The worker names were checked before, so Find does not return null.
        foreach (var worker in _workers.Select(id => plan.Find(id)!).Where(worker => NeedsBroker() && JobEvents.AreToldBy(plan, worker)))
        {
            events.Add(new JobEvents(await fleet.BulletinOfAsync(worker.RunsOn, cancellationToken), plan.Job.Name, worker, worker.RunsOn));
        }

        return events;
    }

    // Evaluated only at the end, because reading a version loads the runtime.
    private string Runtime() => RuntimeText.Of(plan, _workers, parts.Engines);

    // The aggregator normally sends an end message. If it dies first, the job's retained state shows that the job has ended.
    private async Task<StateNotice?> WaitForEndAsync(MqttFleet fleet, RunFolder folder, CancellationToken cancellationToken)
    {
        try
        {
            if (request.HasBroker && !plan.Workers.Where(plan.IsTop).All(top => _workers.Contains(top.Id)))
            {
                // Retries silently. The workers need the same connection, and they end the run with its error if it fails.
                var agent = plan.Find(_workers[0])!.RunsOn;
                var bulletin = await Retry
                    .While<ChannelException>(static error => error.Fault == ChannelFault.BrokerUnreachable, s_connectPause, request.Time)
                    .ExecuteAsync(async token => await fleet.BulletinOfAsync(agent, token), cancellationToken);
                await fleet.RequireReadableAsync(agent, BulletinTopic.AnyOfJob(plan.Job.Name, BulletinKind.State), cancellationToken);
                var end = await EndedRunCheck.WaitAsync(bulletin, plan, folder.State, cancellationToken);
                await Task.Delay(s_shutdownGrace, request.Time, cancellationToken);
                return end;
            }
        }
        catch (FlameEdgeException error)
        {
            output.WriteLine($"the job's state cannot be read at the broker, so only its aggregator can end this run: {error.Message}");
        }

        await Task.Delay(Timeout.InfiniteTimeSpan, request.Time, cancellationToken);
        return null;
    }

    // Each server reports its own experiment. Equal peers have no server, so any of them may have to report. The first one announces the
    // job.
    private async Task<List<JobNotices>> NoticesAsync(MqttFleet fleet, CancellationToken cancellationToken)
    {
        List<JobNotices> notices = [];
        var servers = plan.Servers.Select(server => server.Id).ToHashSet();
        // The worker names were checked before, so Find does not return null.
        var tops = NeedsBroker() ? _workers.Select(id => plan.Find(id)!).Where(plan.IsTop).ToList() : [];
        foreach (var top in servers.Count > 0 ? tops : tops.Take(1))
        {
            var isFirst = top.Id == plan.Top!.Id; // This loop runs over top workers, so the plan has one.
            notices.Add(
                new JobNotices(
                    await fleet.BulletinOfAsync(top.RunsOn, cancellationToken),
                    plan,
                    top.RunsOn,
                    isFirst,
                    isFirst || servers.Contains(top.Id)
                )
                {
                    Only = servers.Contains(top.Id) ? top.Id : null,
                }
            );
        }

        return notices;
    }

    private async Task<TelemetryCollector?> TelemetryAsync(MqttFleet fleet, RunFolder folder, CancellationToken cancellationToken)
    {
        if (request.Telemetry is not { } path)
        {
            return null;
        }

        var settings = TelemetryFile.Read(path);
        var collector = new TelemetryCollector(
            await fleet.FeedOfAsync(plan.Find(_workers[0])!.RunsOn, cancellationToken),
            folder.State,
            request.Time,
            output.WriteLine
        ); // The worker names were checked before, so Find does not return null.
        await collector.ApplyAsync(settings, cancellationToken);
        return collector;
    }

    private async Task<Dataset> LoadTelemetryAsync(TelemetryCollector telemetry, DatasetSpec spec, CancellationToken cancellationToken)
    {
        var rows = await telemetry.LoadAsync(spec, plan.Job.Rounds.Patience, cancellationToken);
        output.WriteLine($"dataset {spec.Id}: {rows.Count} rows of telemetry");
        return rows;
    }

    private bool NeedsBroker() => !request.IsInProcess && plan.Job.Graph.Channels.Any(channel => !plan.Job.IsInMemory(channel));

    private async Task<EmbeddedBroker> StartBrokerAsync()
    {
        var broker = await EmbeddedBroker.StartAsync(new() { Port = request.Port }, loggers.CreateLogger<EmbeddedBroker>());
        output.WriteLine($"broker {broker.Uri}   watch: mosquitto_sub -V 5 -p {broker.Port} -t '{request.Mqtt.Prefix}/job/#' -v");
        if (plan.Workers.Count > FewWorkers && _workers.Count == plan.Workers.Count && request.Telemetry is null)
        {
            output.WriteLine($"{_workers.Count} workers run faster with --simulate: it needs no broker, and gives the same model");
        }

        return broker;
    }
}
