using System.CommandLine;
using FlameEdge.Agent;
using FlameEdge.Agent.Reading;
using FlameEdge.Agent.Verbs;
using FlameEdge.Cli.Checking;
using FlameEdge.Cli.Operating;
using FlameEdge.Client.Jobs;
using FlameEdge.Diagnostics;

namespace FlameEdge.Cli.Verbs;

/// <summary><c>job submit</c>: sends a job to a controller. A job that is submitted twice runs once.</summary>
internal static class JobSubmitVerb
{
    public static Command Create(JobSource jobs)
    {
        var verb = new Command("submit", "Submit a job to a controller, which runs it on its fleet.");
        var job = new JobArguments(verb, jobs).WithEncoding();
        var asking = new OperatorArguments(verb);
        var watch = new Option<bool>("--watch") { Description = "show the progress until the job is over" };
        var withData = new Option<bool>("--with-data") { Description = "also send the data files, to the gateways that learn from them" };
        var noEvents = JobWatch.NoEventsOption();
        verb.Add(watch);
        verb.Add(noEvents);
        verb.Add(withData);
        verb.SetAction(
            async (parsed, cancellationToken) =>
            {
                var reading = job.ReadWhole(parsed, programs: null);
                if (reading.Plan is not { } plan)
                {
                    return ExitCode.BadJob;
                }

                var parcel = JobParcel.Of(reading, job.Path(parsed), parsed.GetValue(withData));
                ExportWarning.Write(plan.Job, parsed.InvocationConfiguration.Error);
                LineWarnings.Write(plan, isForFleet: true, parsed.InvocationConfiguration.Error);
                await using var session = await asking.ConnectAsync(parsed, cancellationToken);
                if (FleetReading.DependsOnFleet(plan.Job))
                {
                    FleetReading.WarnOfMembers(
                        await FleetReading.ReadAsync(session, cancellationToken),
                        parcel.Text,
                        parsed.InvocationConfiguration.Error
                    );
                }

                var status = await JobSubmission.SendAsync(session, parcel, cancellationToken);
                JobViews.WriteStatus(parsed.InvocationConfiguration.Output, status, asking.IsJson(parsed));
                if (status.Warning is { } warning)
                {
                    await parsed.InvocationConfiguration.Error.WriteLineAsync($"warning: {PlainText.Of(warning)}", CancellationToken.None);
                }

                var form = parsed.GetValue(noEvents) ? WatchOutput.State : WatchOutput.Usual;
                return parsed.GetValue(watch)
                    ? await JobWatch.RunAsync(session, plan.Job.Name, parsed.InvocationConfiguration, form, cancellationToken)
                    : ExitCode.Ok;
            }
        );
        return verb;
    }
}
