using System.CommandLine;
using System.Text.Json;
using FlameEdge.Agent.Output;
using FlameEdge.Agent.Reading;
using FlameEdge.Agent.Running;
using FlameEdge.Diagnostics;
using FlameEdge.Rounds;
using FlameEdge.Running;
using FlameEdge.Tasklets;
using FlameEdge.Topology;
using FlameEdge.Trainers;

namespace FlameEdge.Agent.Verbs;

/// <summary>
/// <c>run</c> runs the named workers of a job over a broker. The tool can also run the whole job in this process, with its own broker.
/// </summary>
internal static class RunVerb
{
    public static Command Create(HostParts parts, IJobMaker? maker = null)
    {
        var isTool = parts.Tool is not null;
        var verb = new Command(
            "run",
            isTool
                ? "Train a model on CSV files, or run a job on this machine: all its workers, or only those that --worker names."
                : "Run one or more workers of a job. A broker connects them with the others."
        );
        var arguments = new JobArguments(
            verb,
            new JobSource(parts.Tool?.ReadYaml, parts.Roles.Kinds),
            isTool ? "table" : "text",
            "json"
        ).WithEncoding();
        maker?.AddTo(verb, arguments);
        var otherwise = isTool ? "; without it, this command starts one for a job file" : "";
        var broker = new BrokerArguments(verb, isRequired: !isTool, otherwise: otherwise, hasSettings: false);
        var options = new RunVerbOptions(verb, parts);
        var peers = new PeerArguments(verb);
        verb.SetAction(
            async (parsed, cancellationToken) =>
            {
                var workers = parsed.GetValue(options.Worker) ?? [];
                var programs = parts.Roles.Names;
                var roles = ChosenWorkers.RolesOf(workers);
                var streams = parsed.InvocationConfiguration;
                var folder = parsed.GetValue(options.Folder);
                var isResume = parsed.GetValue(options.Resume);
                var made = maker is null ? null : await maker.MakeAsync(parsed, arguments, folder, isResume, cancellationToken);
                string FolderOf(JobPlan job) => made?.Folder ?? folder ?? Path.Combine("out", job.Job.Name.Value);
                var (reading, stored) = made is null
                    ? await arguments.ReadForRunAsync(parsed, programs, roles, FolderOf, isResume, cancellationToken)
                    : (made.Read(programs, roles, streams.Error), made.Stored);
                if (reading.Plan is not { } plan)
                {
                    return ExitCode.BadJob;
                }

                if (ChosenWorkers.Fault(workers, plan) is { } fault)
                {
                    throw new TopologyException($"--worker {fault}");
                }

                ChosenWorkers.RequireData(plan);
                var request = new RunRequest
                {
                    Mqtt = peers.AddTo(broker.Read(parsed), parsed),
                    HasBroker = broker.IsGiven(parsed),
                    Port = isTool ? parsed.GetValue(options.Port) : 0,
                    Workers = workers,
                    Out = FolderOf(plan),
                    IsResume = isResume,
                    IsSimulated = isTool && parsed.GetValue(options.Simulate),
                    Replay = parsed.GetValue(options.Replay),
                    Trainers = [.. (parsed.GetValue(options.Trainer) ?? []).Select(TrainerCommand.Parse)],
                    Telemetry = parsed.GetValue(options.Telemetry),
                    IsJson = arguments.Format(parsed) == "json",
                    Job = stored,
                    NeedsTwoClasses = made is not null && plan.Job.Rounds.Count > 0,
                    Loader = made?.Loader,
                    Time = parts.Time,
                };

                var isAlone = IsAlone(request, hasFiles: made is not null, hasPort: parsed.GetResult(options.Port) is { Implicit: false });
                var engines = Preferring(parsed.GetValue(options.Runtime), parts);
                return await RunAsync(request with { IsInProcess = isAlone }, plan, made, engines, streams, cancellationToken);
            }
        );
        return verb;
    }

    // A run on data files uses no broker, unless an option needs one.
    private static bool IsAlone(RunRequest request, bool hasFiles, bool hasPort)
    {
        var other =
            request.HasBroker ? "--broker"
            : request.Workers.Count > 0 ? "--worker"
            : request.Telemetry is not null ? "--telemetry"
            : hasPort ? "--port"
            : null;
        return request.IsSimulated && other is not null
            ? throw new TopologyException($"--simulate runs all workers without a broker, but {other} needs one: leave one of them out")
            : other is null && (hasFiles || request.IsSimulated);
    }

    private static HostParts Preferring(string? runtime, HostParts parts) =>
        parts with
        {
            Engines = [.. parts.Engines.OrderBy(engine => engine.Name != runtime)],
        };

    private static async Task<int> RunAsync(
        RunRequest request,
        JobPlan plan,
        IMadeJob? made,
        HostParts parts,
        InvocationConfiguration streams,
        CancellationToken cancellationToken
    )
    {
        var progressOutput = request.IsJson ? streams.Error : streams.Output;
        using var loggers = Loggers.ToError(streams.Error);
        var show = parts.Tool?.Live(progressOutput, streams.Error, request, plan) ?? (work => work(new LineProgress(progressOutput, plan)));
        request = request with { JobSaved = file => ShowJob(progressOutput, made, file) };
        var results = await new JobRun(request, plan, parts, loggers, progressOutput).RunAsync(show, cancellationToken);
        if (results.Results.Count > 0)
        {
            Write(results, request, plan, made, parts, streams.Output);
            parts.Tool?.SaveMaps(progressOutput, plan.Job, request.Out, results, cancellationToken);
        }
        else
        {
            WriteSites(results, request, plan, parts, streams.Output);
        }

        if (results.Results.Count + results.Sites.Count > 0)
        {
            made?.ShowNextSteps(progressOutput, results.Files);
        }

        return ExitCode.Ok;
    }

    // The saved job of a job file needs a line only if it is not where people look for it.
    private static void ShowJob(TextWriter output, IMadeJob? made, string? file)
    {
        made?.Show(output, file);
        if (made is null && file is not null && Path.GetFileName(file) != "job.yaml")
        {
            output.WriteLine($"This run's job, with its settings, is saved as {file}");
        }
    }

    private static void WriteSites(RunResults results, RunRequest request, JobPlan plan, HostParts parts, TextWriter output)
    {
        if (results.Sites is { Count: > 0 } sites)
        {
            parts.Tool?.ShowSites(output, plan, request, sites);
        }

        if (results.HasEvents && !request.IsJson)
        {
            output.WriteLine(
                $"{plan.Job.Title}: finished; the workers' events are in {Path.GetFullPath(Path.Combine(request.Out, RunResults.EventsFile))}"
            );
        }
    }

    private static void Write(RunResults results, RunRequest request, JobPlan plan, IMadeJob? made, HostParts parts, TextWriter output)
    {
        IReadOnlyList<JobResult> all = [.. results.Results.OrderBy(result => result.Server, StringComparer.Ordinal)];
        if (request.IsJson)
        {
            output.WriteLine(
                all is [var one]
                    ? JsonSerializer.Serialize(one, RoundsJson.Default.JobResult)
                    : JsonSerializer.Serialize(all, RoundsJson.Default.IReadOnlyListJobResult)
            );
            return;
        }

        foreach (var result in all)
        {
            Show(result, plan.Job, parts, output);
            (made is null ? parts.Tool?.ShowWorth : made.ShowWorth)?.Invoke(output, plan.Job, result);
        }

        output.WriteLine($"results in {Path.GetFullPath(request.Out)}: {string.Join(", ", results.Files)}");
    }

    private static void Show(JobResult result, JobSpec job, HostParts parts, TextWriter output)
    {
        parts.Tool?.ShowRounds(output, result);
        var last = result.Rounds.Count > 0 ? result.Rounds[^1] : null;
        var rounds = result.Rounds.Count == 1 ? "1 round" : $"{result.Rounds.Count} rounds";
        output.WriteLine(
            $"{result.Title}{(result.Server is { } server ? $", {server}" : string.Empty)}: "
                + (last is { Round: 0 } ? $"{result.State} without training, " : $"{result.State} after {rounds}, ")
                + Figures.Score(job, last)
        );
        if (result is not { FormerAccuracy: null, FormerNumbers: null })
        {
            var former = Figures.Score(result.FormerAccuracy, result.FormerNumbers, null);
            output.WriteLine($"before this run: {former}{ScoreCoverage.TextOf(result.FormerCoverage)}");
        }

        if (DelayText.Of(result.Delays) is { } delays)
        {
            output.WriteLine(delays);
        }
    }
}
