using System.CommandLine;
using FlameEdge.Agent;
using FlameEdge.Agent.Reading;
using FlameEdge.Agent.Verbs;
using FlameEdge.Cli.Checking;
using FlameEdge.Cli.Operating;
using FlameEdge.Cli.Output;
using FlameEdge.Client.Jobs;
using FlameEdge.Control.Jobs;
using FlameEdge.Diagnostics;
using FlameEdge.JobFile;
using FlameEdge.JobFile.Checks;
using FlameEdge.Topology;
using Spectre.Console;

namespace FlameEdge.Cli.Verbs;

/// <summary>
/// <c>job plan</c>: shows the workers, their agents, the topics, the bytes of a round, and what does not fit. It changes nothing.
/// </summary>
internal static class JobPlanVerb
{
    public static Command Create(JobSource jobs)
    {
        var verb = new Command("plan", "Show on which agents the workers of a job would run, and what does not fit. Nothing is started.");
        var job = new JobArguments(verb, jobs);
        var asking = new OperatorArguments(verb, isBrokerRequired: false);
        var profiles = new Option<string?>("--profiles")
        {
            Description = "plan without a broker: assume one agent for each gateway class in this folder of firmware profiles",
            HelpName = "DIR",
        };
        verb.Add(profiles);
        verb.SetAction(
            async (parsed, cancellationToken) =>
            {
                var reading = job.ReadWhole(parsed, programs: null);
                if (reading.Plan is not { } plan)
                {
                    return ExitCode.BadJob;
                }

                var folder = parsed.GetValue(profiles);
                IReadOnlyList<PlacementOffer> offers;
                if (asking.HasBroker(parsed))
                {
                    await using var session = await asking.ConnectAsync(parsed, cancellationToken);
                    var fleet = await FleetReading.ReadAsync(session, cancellationToken);
                    offers = FleetReading.Offers(fleet);
                    FleetReading.WarnOfMembers(
                        fleet,
                        JobParcel.Of(reading, job.Path(parsed), isWithData: false).Text,
                        parsed.InvocationConfiguration.Error
                    );
                    plan = Filled(plan, reading, job.Path(parsed), offers);
                }
                else
                {
                    offers = folder is null ? FleetReading.OfJob(plan) : FleetReading.OfProfiles(folder, plan.Job);
                }

                LineWarnings.Write(plan, isForFleet: true, parsed.InvocationConfiguration.Error);
                var planned = FleetPlan.Of(plan, offers);
                foreach (var worker in planned.Workers.Where(worker => worker.Outside is not null && asking.HasBroker(parsed)))
                {
                    await parsed.InvocationConfiguration.Error.WriteLineAsync(
                        $"warning: {worker.Worker.Id} would run on {worker.Agent}, {worker.Outside}",
                        CancellationToken.None
                    );
                }

                var memory = new PlannedMemory(plan.Job);
                var available =
                    folder is null || asking.HasBroker(parsed)
                        ? offers.ToLookup(static offer => offer.Birth.Agent, static offer => Fitness.MemoryOf(offer.Birth))
                        : FleetReading.MemoryOfProfiles(folder);
                foreach (var warning in memory.Warnings(planned, available))
                {
                    await parsed.InvocationConfiguration.Error.WriteLineAsync($"warning: {warning}", CancellationToken.None);
                }

                Action<TextWriter, JobPlan, FleetPlan, PlannedMemory> write = asking.IsJson(parsed) ? WriteJson : WriteTable;
                write(parsed.InvocationConfiguration.Output, plan, planned, memory);
                return planned.Workers.All(worker => worker.Agent is not null) ? ExitCode.Ok : ExitCode.BadJob;
            }
        );
        return verb;
    }

    // Replaces dataset patterns with the datasets that the fleet has on board now, and adds the labels of agents.
    private static JobPlan Filled(JobPlan plan, Agent.Reading.JobReading reading, string path, IReadOnlyList<PlacementOffer> offers)
    {
        if (!FleetReading.DependsOnFleet(plan.Job))
        {
            return plan;
        }

        var text = JobParcel.Of(reading, path, isWithData: false).Text;
        if (PatternFilling.Fill(text, offers.Select(offer => offer.Birth)) is { } job)
        {
            return Expansion.Expand(job);
        }

        var patterns = string.Join(", ", plan.Job.Datasets.Values.Select(dataset => dataset.OnBoard).OfType<string>().Distinct());
        throw new TopologyException(
            PatternFilling.Warning(text, offers.Select(offer => offer.Birth)) is not null
                ? "the job would wait for the agents that the warning names"
                : $"no agent that is online has the datasets {patterns} on board, or there are fewer than the quorum; "
                    + "the job would wait for them"
        );
    }

    private static void WriteTable(TextWriter output, JobPlan plan, FleetPlan planned, PlannedMemory memory)
    {
        var table = Terminal.Table("worker", "dataset", "agent", "groups", "why not");
        foreach (var (worker, agent, why) in planned.Workers)
        {
            var groups = string.Join(", ", worker.Groups.Select(pair => $"{pair.Key}: {pair.Value}"));
            table.AddRow(
                Terminal.Cell(worker.Id.Value),
                Terminal.Cell(worker.Dataset?.Value ?? "-"),
                Terminal.Cell(agent ?? "-"),
                Terminal.Cell(groups),
                Terminal.Cell(why ?? "")
            );
        }

        Terminal.Show(output, table);
        foreach (var channel in plan.Job.Graph.Channels)
        {
            var groups = string.Join(",", channel.Groups.Take(6)) + (channel.Groups.Count > 6 ? ",…" : "");
            output.WriteLine(
                $"topics: data/{plan.Job.Name}/{channel.Name}/{{{groups}}}/AGENT/WORKER/TO, "
                    + $"at most {TopicLength.OnChannel(plan.Job, channel)} bytes long"
            );
        }

        output.WriteLine(
            planned.RoundBytes is { } bytes
                ? $"bytes over the broker in a round: {bytes:N0}"
                : $"bytes in a round: known only with the data{Missing(plan.Job)}"
        );
        foreach (var line in memory.Lines())
        {
            output.WriteLine(line);
        }

        var misfits = planned.Workers.Count(worker => worker.Agent is null);
        output.WriteLine(
            misfits == 0
                ? $"{plan.Job.Name} fits: {planned.Workers.Count} workers"
                : $"{plan.Job.Name} does not fit: no agent fits {misfits} of {planned.Workers.Count} workers"
        );
    }

    // For a model that predicts measured values, only the agents with the data know the number of these values.
    private static string Missing(JobSpec job) =>
        job.Model is { IsOnlyWeights: true } ? "; name the first weights as model.path to see them here"
        : job.Model?.Classes is not null ? "; write model.input to see them here"
        : job.Training.PredictsNumbers ? ""
        : "; write model.input and model.classes to see them here";

    private static void WriteJson(TextWriter output, JobPlan plan, FleetPlan planned, PlannedMemory memory)
    {
        using var text = new JsonText(output);
        var json = text.Json;
        json.WriteStartObject();
        json.WriteString("job", plan.Job.Name.Value);
        json.WriteBoolean("fits", planned.Workers.All(worker => worker.Agent is not null));
        json.WriteStartArray("workers");
        foreach (var (worker, agent, why) in planned.Workers)
        {
            json.WriteStartObject();
            json.WriteString("id", worker.Id.Value);
            json.WriteString("dataset", worker.Dataset?.Value);
            json.WriteString("agent", agent);
            json.WriteString("why", why);
            if (memory.Of(worker.Role) is { } estimated)
            {
                json.WriteNumber("memoryBytes", estimated);
            }

            json.WriteEndObject();
            text.Drain();
        }

        json.WriteEndArray();
        json.WriteStartObject("topicBytes");
        foreach (var channel in plan.Job.Graph.Channels)
        {
            json.WriteNumber(channel.Name.Value, TopicLength.OnChannel(plan.Job, channel));
        }

        json.WriteEndObject();
        if (planned.RoundBytes is { } bytes)
        {
            json.WriteNumber("roundBytes", bytes);
        }

        json.WriteEndObject();
    }
}
