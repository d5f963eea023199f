using FlameEdge.Agent;
using FlameEdge.Agent.Files;
using FlameEdge.Agent.Output;
using FlameEdge.Channels;
using FlameEdge.Client.Jobs;
using FlameEdge.Control.Jobs;
using FlameEdge.Control.Jobs.Controlling;
using FlameEdge.Diagnostics;
using FlameEdge.Hosting;
using FlameEdge.LiteDb;
using FlameEdge.Live.Notifying;
using FlameEdge.Mqtt;
using FlameEdge.State;
using FlameEdge.Waiting;

namespace FlameEdge.Cli.Watching;

/// <summary>Runs the fleet's controller on this gateway, unless another one runs or has the jobs.</summary>
/// <param name="folder">The folder with the controller's state.</param>
/// <param name="mqtt">The broker and the login.</param>
/// <param name="screen">Shows a line when the controller starts here, or when the reason against it changes.</param>
internal sealed class ControllerKeeper(WatchFolder folder, MqttOptions mqtt, WatchScreen screen, TimeProvider time)
{
    private static readonly TimeSpan s_checkInterval = TimeSpan.FromMinutes(1);

    // If the other gateway needs longer to stop its controller, this one starts its own at the next check.
    private static readonly TimeSpan s_handOver = TimeSpan.FromSeconds(5);
    private string? _reported;

    /// <summary>The webhook that gets the fleet's problems; null for none.</summary>
    public WebhookSettings? Webhook { get; init; }

    /// <summary>Checks once a minute whether this gateway should run the controller, until cancelled.</summary>
    /// <param name="jobs">The jobs that the gateway's agent has stored.</param>
    public async Task RunAsync(OperatorSession session, IJobFolders jobs, CancellationToken cancellationToken)
    {
        while (true)
        {
            try
            {
                if (DiskState.Of(folder.Controller).Fault is { } fault)
                {
                    // This gateway must not win the vote against one that can store the jobs.
                    Warn(fault);
                }
                else if (await ObstacleAsync(session, jobs, cancellationToken) is { } obstacle)
                {
                    Report(obstacle);
                }
                else
                {
                    await VoteAndControlAsync(session, jobs, cancellationToken);
                }
            }
            catch (ChannelException error)
            {
                Report(error.Fault == ChannelFault.Fenced ? ControllerChoice.Elsewhere : $"No controller runs here: {error.Message}");
            }
            catch (Exception error) when (error is FlameEdgeException or IOException or UnauthorizedAccessException)
            {
                Warn(error.Message);
            }

            await Task.Delay(s_checkInterval, time, cancellationToken);
        }
    }

    /// <summary>Runs the controller until cancelled, or until another one takes over.</summary>
    public Task ControlAsync(CancellationToken cancellationToken) => ControlAsync(vote: null, cancellationToken);

    private async Task ControlAsync(ControllerVote? vote, CancellationToken cancellationToken)
    {
        PrivateFiles.KeepNewFiles();
        using var loggers = Loggers.ToError(screen.Error);
        var options = new ControllerOptions
        {
            State = folder.Controller,
            NotifyFile = Webhook?.UrlFile,
            NotifyFormat = Webhook?.Format,
            Version = $"flame-edge {typeof(ControllerKeeper).Assembly.GetName().Version?.ToString(3)}",
        };
        var service = new ControllerService(mqtt.Copy(), options, loggers, time) { IsBesideAgent = true, PageUrl = Webhook?.Page };
        using var running = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        await service.RunAsync(StartedAsync, WaitAsync, running.Token);
        cancellationToken.ThrowIfCancellationRequested();
        Report("A gateway with jobs takes the controller over.");

        Task<IAsyncDisposable?> StartedAsync(Controller controller, MqttSession session)
        {
            vote?.MarkConnected();
            Report("The controller runs here.");
            return Task.FromResult<IAsyncDisposable?>(vote is null ? null : GiveWay(vote, controller, running));
        }

        Task WaitAsync(string why)
        {
            Report(why);
            return Task.CompletedTask;
        }
    }

    // After a power cut at a broker that stores nothing, a gateway cannot know of jobs until the gateway that has them is back.
    private TaskGroup GiveWay(ControllerVote vote, Controller controller, CancellationTokenSource running)
    {
        // A lost broker must not stop the controller, which reports the loss itself.
        var work = new TaskGroup(static _ => { });
        work.StartAndRestart(s_checkInterval, time, async stopping =>
        {
            await vote.UntilAskedAsync(token => controller.AskAsync(static (core, _) => core.Lives.Count == 0, token), stopping);
            await running.CancelAsync();
        });
        return work;
    }

    // A gateway with jobs needs no vote, because the other gateways leave the controller to it.
    private async Task VoteAndControlAsync(OperatorSession session, IJobFolders jobs, CancellationToken cancellationToken)
    {
        var vote = new ControllerVote(session.Bulletin, session.Self, time);
        var needsVote = !await HasJobsAsync(cancellationToken);
        if (needsVote && !await vote.WinsAsync(cancellationToken))
        {
            Report(ControllerChoice.Elsewhere);
            return;
        }

        await using var announcement = vote.AnnounceWinner();
        if (needsVote && await ObstacleAsync(session, jobs, cancellationToken) is { } obstacle)
        {
            Report(obstacle);
            return;
        }

        await ControlAsync(vote, cancellationToken);
    }

    private async Task<string?> ObstacleAsync(OperatorSession session, IJobFolders jobs, CancellationToken cancellationToken)
    {
        if (!session.Session.IsConnected)
        {
            return _reported ?? "The controller waits for the broker.";
        }

        // A gateway with jobs asks for the controller at each check, also if another one has pushed its controller out.
        var hasJobs = await HasJobsAsync(cancellationToken);
        if (!hasJobs && _reported == ControllerChoice.Elsewhere && await session.IsControllerAnsweringAsync(cancellationToken))
        {
            return _reported;
        }

        BulletinTopic[] topics =
        [
            BulletinTopic.AnyOfFleet(BulletinKind.Birth),
            BulletinTopic.OfFleet(session.Controller, BulletinKind.Alive),
            BulletinTopic.AnyJob(BulletinKind.State),
            BulletinTopic.AnyOfFleet(BulletinKind.State),
        ];
        var choice = new ControllerChoice([.. (await session.ReadAsync(topics, cancellationToken)).Values], session.Controller)
        {
            Stored = jobs.List(),
        };
        var isAnswering = choice.MayBeAlive && await session.IsControllerAnsweringAsync(cancellationToken);
        if (isAnswering && hasJobs)
        {
            await new ControllerVote(session.Bulletin, session.Self, time).AskForControllerAsync(cancellationToken);
            await Task.Delay(s_handOver, time, cancellationToken);
            isAnswering = await session.IsControllerAnsweringAsync(cancellationToken);
        }

        return choice.Obstacle(isAnswering, hasJobs);
    }

    private async Task<bool> HasJobsAsync(CancellationToken cancellationToken)
    {
        if (!Directory.Exists(folder.Controller))
        {
            return false;
        }

        using var loggers = Loggers.ToError(screen.Error);
        await using var state = LiteDbStateStore.Open(folder.Controller, loggers.CreateLogger(nameof(LiteDbStateStore)));
        return (await state.ListAsync(ControllerCore.Jobs, cancellationToken)).Count > 0;
    }

    private void Warn(string why)
    {
        if (why != _reported)
        {
            _reported = why;
            screen.Warn($"no controller runs here: {why.TrimEnd('.')}. The agent goes on, and watch tries again each minute");
        }
    }

    private void Report(string line)
    {
        if (line != _reported)
        {
            _reported = line;
            screen.News(line);
        }
    }
}
