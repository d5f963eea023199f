using System.Security.Cryptography;
using FlameEdge.Channels;
using FlameEdge.Channels.Transfer;
using FlameEdge.Control.Content;
using FlameEdge.Control.Fleet;
using FlameEdge.Control.Jobs;
using FlameEdge.Diagnostics;
using FlameEdge.Mqtt;
using FlameEdge.Topology;
using FlameEdge.Waiting;
using Microsoft.Extensions.Logging;

namespace FlameEdge.Client.Jobs;

/// <summary>
/// An operator's connection to the broker. It reads the messages of agents and controllers, and sends requests to a controller.
/// </summary>
internal sealed class OperatorSession(MqttSession session, AgentId controller, TimeSpan timeout) : IAsyncDisposable
{
    // Retained messages arrive in one burst after a subscription. A pause of this length, or of two round trips on a slow link, marks the
    // end.
    private static readonly TimeSpan s_quiet = TimeSpan.FromMilliseconds(400);

    // A controller answers at most five times a second, and may be busy with a large fleet.
    private static readonly TimeSpan s_longestSilence = TimeSpan.FromSeconds(5);

    // The wait for the operator's own message needs a limit, because a read-only operator never receives it.
    private static readonly TimeSpan s_longestEcho = TimeSpan.FromSeconds(2);

    // A controller defers a submission while it fetches the last checkpoint of the job's stopped run. It may also have died meanwhile.
    private static readonly TimeSpan s_longestHandover = TimeSpan.FromMinutes(10);

    // The pause between two copies of a request. For a large request it doubles up to the second value.
    private static readonly TimeSpan s_firstPause = TimeSpan.FromSeconds(2);
    private static readonly TimeSpan s_longestPause = TimeSpan.FromMinutes(1);

    public AgentId Self => session.Agent;

    public AgentId Controller { get; } = controller;

    public MqttSession Session => session;

    /// <summary>
    /// The rules for which senders count as agents and controllers. Without a policy, each sender is trusted in the role that it claims.
    /// </summary>
    public SenderRules Senders { get; init; } = SenderRules.Open;

    public IBulletin Bulletin => session.Bulletin;

    /// <summary>The names of settings, for error messages.</summary>
    public OptionNames Names { get; init; } = OptionNames.Tool;

    /// <inheritdoc cref="ActiveController.Mismatch"/>
    public string? Mismatch { get; init; }

    /// <summary>The clock for the waits for messages and answers.</summary>
    public TimeProvider Time { get; init; } = TimeProvider.System;

    /// <summary>Opens a temporary connection, which leaves no session at the broker.</summary>
    /// <param name="options">The broker and the login. This method changes some of the options.</param>
    /// <param name="name">The client's name; null for a random one.</param>
    /// <param name="timeout">The timeout of the first connection.</param>
    /// <exception cref="ChannelException">The broker cannot be reached.</exception>
    public static Task<MqttSession> VisitAsync(
        MqttOptions options,
        string? name,
        TimeSpan timeout,
        TimeProvider time,
        ILoggerFactory? loggers,
        CancellationToken cancellationToken
    )
    {
        options.StartTimeout = timeout;
        options.SessionExpiry = TimeSpan.Zero;
        options.IsVisit = true;
        return MqttSession.ConnectAsync(
            options,
            new AgentId(name ?? $"operator-{Convert.ToHexStringLower(RandomNumberGenerator.GetBytes(4))}"),
            time,
            loggers,
            cancellationToken
        );
    }

    /// <summary>The agents that the controller reported as lost in its last listing, regardless of their own messages.</summary>
    public IReadOnlySet<string> Lost { get; private set; } = new HashSet<string>(StringComparer.Ordinal);

    /// <summary>The agents that the controller reported as drained in its last listing.</summary>
    public IReadOnlySet<string> Drained { get; private set; } = new HashSet<string>(StringComparer.Ordinal);

    /// <summary>True if the controller has sent a listing during the last read, which shows that it works.</summary>
    public bool HasListing { get; private set; }

    /// <summary>Reads the retained messages of these topics.</summary>
    public async Task<IReadOnlyDictionary<BulletinTopic, Bulletin>> ReadAsync(
        IReadOnlyList<BulletinTopic> topics,
        CancellationToken cancellationToken
    )
    {
        var found = new Dictionary<BulletinTopic, Bulletin>();
        using var deadline = new Deadline(timeout, Time, cancellationToken);
        using var silence = new Deadline(Timeout.InfiniteTimeSpan, Time, deadline.Token);
        var watch = new RetainedWatch(session.Bulletin, Self, Controller, Time);
        var quietTime = s_quiet + s_quiet; // The first wait is longer, in case the controller is busy.
        try
        {
            await foreach (var notice in watch.RunAsync(topics, Listen, silence.Token))
            {
                found[notice.Topic] = notice;
            }
        }
        catch (OperationCanceledException) when (!cancellationToken.IsCancellationRequested)
        {
            // No more retained messages have arrived.
        }

        HasListing = watch.HasListing;
        Lost = watch.Lost;
        Drained = watch.Drained;
        return found;

        void Listen()
        {
            silence.Restart(watch.RoundTrip * 2 > quietTime ? watch.RoundTrip * 2 : quietTime);
            quietTime = s_quiet;
        }
    }

    /// <summary>
    /// Reads a job's state together with other topics. Tries again if the state is missing, because a busy computer can mistake a delay for
    /// the end of the messages.
    /// </summary>
    public async Task<IEnumerable<Bulletin>> ReadJobAsync(JobId job, BulletinTopic[] others, CancellationToken cancellationToken)
    {
        var state = BulletinTopic.OfJob(job, Controller, BulletinKind.State);
        var found = await ReadAsync([state, .. others], cancellationToken);
        return (found.ContainsKey(state) ? found : await ReadAsync([state, .. others], cancellationToken)).Values;
    }

    /// <summary>Merges the messages of several topics into one stream.</summary>
    public IAsyncEnumerable<Bulletin> WatchAsync(IReadOnlyList<BulletinTopic> topics, CancellationToken cancellationToken) =>
        new RetainedWatch(session.Bulletin, Self, Controller, Time) { UntilReconnectedAsync = session.UntilReconnectedAsync }.RunAsync(
            topics,
            static () => { },
            cancellationToken
        );

    /// <summary>The status that the controller reports for a job; null if it reports none.</summary>
    public async Task<JobStatus?> StatusAsync(JobId job, CancellationToken cancellationToken) =>
        (await ReadJobAsync(job, [], cancellationToken)).Select(notice => StatusReading.StatusOf(notice, Senders)).FirstOrDefault();

    /// <summary>
    /// Sends a request about a job and waits for the controller's answer. Returns the resulting status, or null if the job was deleted.
    /// </summary>
    /// <exception cref="JobFailedException">The controller did not answer in time.</exception>
    /// <exception cref="TopologyException">The controller rejected the request.</exception>
    public Task<JobStatus?> AskAsync(JobId job, DesiredJob desired, CancellationToken cancellationToken) =>
        AskAsync(job, desired, upload: null, cancellationToken);

    /// <inheritdoc cref="AskAsync(JobId, DesiredJob, CancellationToken)"/>
    /// <param name="upload">Sends the job's files; null if it has none. The timeout begins again while they travel.</param>
    public async Task<JobStatus?> AskAsync(JobId job, DesiredJob desired, ContentExchange? upload, CancellationToken cancellationToken)
    {
        var request = $"{Self.Value}-{Convert.ToHexStringLower(RandomNumberGenerator.GetBytes(4))}";
        var json = FleetJson.Write(desired with { Request = request }, FleetJson.Default.DesiredJob);
        JobStatus? answer = null;
        bool IsAnswer(Bulletin notice)
        {
            answer = StatusReading.StatusOf(notice, Senders);
            return answer?.Request == request || (notice.Json.IsEmpty && desired.State == "deleted");
        }

        var start = Time.GetTimestamp();
        bool IsDeferred() =>
            desired.Text is not null && answer?.State == JobPhase.Stopping && Time.GetElapsedTime(start) < s_longestHandover;

        var question = BulletinTopic.OfJob(job, Self, BulletinKind.Desired);
        var answers = BulletinTopic.OfJob(job, Controller, BulletinKind.State);
        if (await AskAsync(question, json, answers, IsAnswer, upload, IsDeferred, cancellationToken))
        {
            return answer?.Refusal is { } why ? throw new TopologyException($"refused by {Controller}: {why}") : answer;
        }

        if (desired.Text is not null && answer?.State == JobPhase.Stopping)
        {
            throw new JobFailedException(
                $"job '{job}' is still stopping: {answer.Reason}. Check that controller '{Controller}' runs, and submit it again"
            )
            {
                IsTimeout = true,
            };
        }

        if (upload is { Traffic.Sent: > 0 } && session.IsConnected)
        {
            throw new JobFailedException(
                $"controller '{Controller}' began to fetch the job's files, but then did not answer within {timeout.TotalSeconds:0.#} s; "
                    + $"check its log, and on a slow line raise {Names.Timeout}"
            )
            {
                IsTimeout = true,
            };
        }

        throw NoAnswer($", and may '{Self}' write to job/{job}/{Self}/desired");
    }

    /// <summary>
    /// Checks that the controller answers. Returns false if the broker delivers the question and no answer comes. A controller that cannot
    /// write its state blocks, and its retained messages become stale.
    /// </summary>
    public async Task<bool> IsControllerAnsweringAsync(CancellationToken cancellationToken)
    {
        var own = BulletinTopic.OfFleet(Self, BulletinKind.Event);
        var hasAsked = false;
        using var deadline = new Deadline(s_longestEcho, Time, cancellationToken);
        try
        {
            // The watch publishes the first message itself. After that message arrives, no answer can be missed.
            await foreach (var notice in WatchAsync([own, BulletinTopic.OfFleet(Controller, BulletinKind.Event)], deadline.Token))
            {
                if (FleetJson.Read(notice.Json.Span, FleetJson.Default.FleetListing) is not null)
                {
                    return true;
                }

                if (notice.Topic == own && !hasAsked)
                {
                    hasAsked = true;
                    deadline.Restart(s_longestSilence);
                    await session.Bulletin.PostAsync(
                        own,
                        FleetJson.Write(new FleetQuestion { Ask = "listing" }, FleetJson.Default.FleetQuestion),
                        cancellationToken
                    );
                }
            }
        }
        catch (OperationCanceledException) when (!cancellationToken.IsCancellationRequested)
        {
            // The controller did not answer, or this operator may not ask.
        }

        return !hasAsked;
    }

    /// <summary>Checks that the controller is running, before a message is published for it.</summary>
    /// <exception cref="JobFailedException">The controller did not answer in time.</exception>
    public async Task RequireControllerAsync(CancellationToken cancellationToken)
    {
        var json = FleetJson.Write(new FleetQuestion { Ask = "listing" }, FleetJson.Default.FleetQuestion);
        var answers = BulletinTopic.OfFleet(Controller, BulletinKind.Event);
        static bool IsListing(Bulletin notice) => FleetJson.Read(notice.Json.Span, FleetJson.Default.FleetListing) is not null;
        if (
            await AskAsync(
                BulletinTopic.OfFleet(Self, BulletinKind.Event),
                json,
                answers,
                IsListing,
                upload: null,
                isDeferred: null,
                cancellationToken
            )
        )
        {
            return;
        }

        throw NoAnswer(string.Empty);
    }

    /// <summary>Asks the controller what it keeps of an agent's configuration. Returns null if no fitting answer comes in time.</summary>
    /// <param name="isRetired">The condition that the controller must report for the agent; null for any.</param>
    public async Task<RetiredConfig?> AskForConfigAsync(string agent, bool? isRetired, CancellationToken cancellationToken)
    {
        var json = FleetJson.Write(new FleetQuestion { Ask = RetiredConfig.Question, Agent = agent }, FleetJson.Default.FleetQuestion);
        var answers = BulletinTopic.OfFleet(Controller, BulletinKind.Event);
        RetiredConfig? answer = null;
        bool IsAnswer(Bulletin notice)
        {
            answer = FleetJson.Read(notice.Json.Span, FleetJson.Default.FleetListing)?.Retired;
            return answer?.Agent == agent && answer.IsRetired == (isRetired ?? answer.IsRetired);
        }

        return await AskAsync(
            BulletinTopic.OfFleet(Self, BulletinKind.Event),
            json,
            answers,
            IsAnswer,
            upload: null,
            isDeferred: null,
            cancellationToken
        )
            ? answer
            : null;
    }

    /// <summary>Call this before each request to the controller. Reading and watching work with any protocol.</summary>
    /// <exception cref="JobFailedException">The controller has another protocol number.</exception>
    public void RequireProtocol()
    {
        if (Mismatch is { } why)
        {
            throw new JobFailedException(why);
        }
    }

    public ValueTask DisposeAsync() => session.DisposeAsync();

    private JobFailedException NoAnswer(string furtherCheck) =>
        new(
            $"controller '{Controller}' did not answer within {timeout.TotalSeconds:0.#} s; "
                + (
                    session.IsConnected
                        ? $"is it running on this broker, with the same {Names.Prefix}{furtherCheck}? "
                            + $"({Names.Controller} names another one)"
                        : "the connection to the broker is lost, so check that the broker runs"
                )
        )
        {
            IsTimeout = true,
        };

    // A request is not retained, so it is repeated in case the controller is still starting. The controller acts on it once. The repeats
    // stop at the answer, because a later repeat could delete a job that was submitted again.
    private async Task<bool> AskAsync(
        BulletinTopic question,
        byte[] json,
        BulletinTopic answers,
        Func<Bulletin, bool> isAnswer,
        ContentExchange? upload,
        Func<bool>? isDeferred,
        CancellationToken cancellationToken
    )
    {
        RequireProtocol();
        var isAnswered = false;
        using var deadline = new TransferDeadline(timeout, Time, () => upload?.Traffic.Sent ?? 0, cancellationToken)
        {
            IsBusy = () => IsUploading() || isDeferred?.Invoke() == true,
        };
        try
        {
            await TaskGroup.RunAsync(deadline.Token, RepeatAsync, ListenAsync);
        }
        catch (OperationCanceledException) when (deadline.IsOver)
        {
            // The caller reports that no answer has come.
        }

        return isAnswered;

        bool IsUploading() => upload is { IsSending: true };

        async Task ListenAsync(CancellationToken token) =>
            isAnswered = await session.Bulletin.WatchAsync(answers, token).AnyAsync(isAnswer, token);

        async Task RepeatAsync(CancellationToken token)
        {
            try
            {
                var isLarge = json.Length > Outgoing.LargeAboveBytes;
                var pause = s_firstPause;
                while (true)
                {
                    await session.Bulletin.PostAsync(question, json, token);
                    long sent;
                    do
                    {
                        // A controller that fetches files has the request.
                        sent = upload?.Traffic.Sent ?? 0;
                        await Task.Delay(pause, Time, token);
                    } while (isLarge && (IsUploading() || upload?.Traffic.Sent > sent));

                    pause =
                        !isLarge ? pause
                        : pause * 2 < s_longestPause ? pause * 2
                        : s_longestPause;
                }
            }
            catch (ChannelException refused)
            {
                // Scripts get the same result as for a controller that does not answer.
                throw new JobFailedException($"controller '{Controller}' was not asked: {refused.Message}", refused) { IsTimeout = true };
            }
        }
    }
}
