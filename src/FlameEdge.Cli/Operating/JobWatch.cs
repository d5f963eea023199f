using System.CommandLine;
using System.Text;
using FlameEdge.Agent;
using FlameEdge.Channels;
using FlameEdge.Cli.Output;
using FlameEdge.Client.Jobs;
using FlameEdge.Control.Jobs;
using FlameEdge.Diagnostics;
using FlameEdge.Topology;
using Spectre.Console;

namespace FlameEdge.Cli.Operating;

/// <summary>Follows a job until it is over. It shows a live display on a terminal, and lines elsewhere.</summary>
internal static class JobWatch
{
    /// <summary>The option that leaves the JSON lines out.</summary>
    public static Option<bool> NoEventsOption() =>
        new("--no-events") { Description = "write only the job's progress into a log or pipe, without its events and rounds as JSON" };

    /// <summary>Returns the exit code for the job's end, or for an interruption by the user.</summary>
    public static async Task<int> RunAsync(
        OperatorSession session,
        JobId job,
        InvocationConfiguration streams,
        WatchOutput form,
        CancellationToken cancellationToken
    )
    {
        try
        {
            return await RunAsync(session, job, streams.Output, form, cancellationToken);
        }
        catch (OperationCanceledException) when (cancellationToken.IsCancellationRequested)
        {
            await streams.Error.WriteLineAsync(
                $"interrupted; '{job}' continues: `flame-edge job watch {job}` shows it again, `flame-edge job stop {job}` ends it",
                CancellationToken.None
            );
            return ExitCode.Interrupted;
        }
    }

    private static async Task<int> RunAsync(
        OperatorSession session,
        JobId job,
        TextWriter output,
        WatchOutput form,
        CancellationToken cancellationToken
    )
    {
        // A terminal shows only the job's state. Scripts also get its events and rounds as JSON, unless they ask for the state alone.
        var isText = form == WatchOutput.Log || !Terminal.IsInteractive(output);
        BulletinTopic[] topics = [BulletinTopic.AnyOfJob(job, BulletinKind.Event), BulletinTopic.AnyOfJob(job, BulletinKind.Round)];
        var notices = session.WatchJobAsync(job, isText && form != WatchOutput.State ? topics : [], cancellationToken);
        if (isText)
        {
            return await FollowAsync(session, notices, (_, line) => output.WriteLine(line));
        }

        return await AnsiConsole
            .Live(new Text("waiting for the job's state"))
            .StartAsync(live =>
                FollowAsync(session, notices, (status, line) =>
                    live.UpdateTarget(status is null ? new Text(PlainWriter.Plain(line)) : JobViews.Table([new(status)]))
                )
            );
    }

    private static async Task<int> FollowAsync(OperatorSession session, IAsyncEnumerable<Bulletin> notices, Action<JobStatus?, string> show)
    {
        string? last = null;
        await foreach (var notice in notices)
        {
            if (notice.Topic.Agent is { } sender && !session.Senders.MayWork(sender.Value) && !session.Senders.MayControl(sender.Value))
            {
                continue; // Only agents and controllers may report on a job.
            }

            if (notice.Topic.Kind != BulletinKind.State && notice.Json.IsEmpty)
            {
                continue; // An agent has cleared its retained message of an earlier run.
            }

            var status = notice.Topic.Kind == BulletinKind.State ? StatusReading.StatusOf(notice, session.Senders) : null;
            var line =
                status is not null ? JobViews.Line(status)
                : notice.Json.IsEmpty ? "deleted"
                : $"{notice.Topic.Agent} {notice.Topic.Kind.ToString().ToLowerInvariant()}: {Encoding.UTF8.GetString(notice.Json.Span)}";
            if (line != last)
            {
                show(status, last = line);
            }

            switch (status?.State)
            {
                case not null when JobStates.GoesOn(status):
                    break;
                case JobPhase.Completed or JobPhase.Stopped:
                    return ExitCode.Ok;
                case JobPhase.Failed:
                    return ExitCode.JobFailed;
                case JobPhase.Refused:
                    return ExitCode.BadJob;
                default:
                    if (notice.Topic.Kind == BulletinKind.State && notice.Json.IsEmpty)
                    {
                        return ExitCode.Ok;
                    }

                    break;
            }
        }

        return ExitCode.Ok;
    }
}

/// <summary>What a watch of a job writes.</summary>
internal enum WatchOutput
{
    /// <summary>The state on a terminal; elsewhere also events and rounds.</summary>
    Usual,

    /// <summary>Only the state.</summary>
    State,

    /// <summary>The state, events and rounds as lines, also on a terminal.</summary>
    Log,
}
