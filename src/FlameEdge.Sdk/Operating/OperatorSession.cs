using System.Security.Cryptography;
using FlameEdge.Channels;
using FlameEdge.Control.Fleet;
using FlameEdge.Control.Jobs;
using FlameEdge.Diagnostics;
using FlameEdge.Mqtt;
using FlameEdge.Topology;
using FlameEdge.Waiting;
using Microsoft.Extensions.Logging;

namespace FlameEdge.Operating;

/// <summary>An operator's connection to the broker: reads what agents and controllers post, and asks things of a controller.</summary>
internal sealed class OperatorSession(MqttSession session, AgentId controller, TimeSpan timeout) : IAsyncDisposable
{
    // Retained notices come in one go after a subscription; silence of this length, or of two round trips on a slow line, is their end.
    private static readonly TimeSpan s_quiet = TimeSpan.FromMilliseconds(400);

    // A controller answers at most five times a second, and may be busy with a large fleet.
    private static readonly TimeSpan s_longestSilence = TimeSpan.FromSeconds(5);

    // An operator with the right to read only does not receive its own messages.
    private static readonly TimeSpan s_longestEcho = TimeSpan.FromSeconds(2);

    public AgentId Self => session.Agent;

    public AgentId Controller { get; } = controller;

    public MqttSession Session => session;

    /// <summary>Who may be what; without a policy a sender counts as what its messages say.</summary>
    public SenderRules Senders { get; init; } = SenderRules.Open;

    public IBulletin Bulletin => session.Bulletin;

    /// <summary>What messages call the settings that may be wrong.</summary>
    public OptionNames Names { get; init; } = OptionNames.Tool;

    /// <summary>Connects as a visitor: nothing of it stays at the broker.</summary>
    /// <param name="options">The broker and the login; some of them are set here.</param>
    /// <param name="name">The visitor's name; null for one that nobody else has.</param>
    /// <param name="timeout">Longest time for the first connection.</param>
    /// <param name="time">The clock.</param>
    /// <param name="loggers">Where logs go.</param>
    /// <param name="cancellationToken">Gives up.</param>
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

    /// <summary>Agents that the controller counted as lost when it was last asked, whatever their own notices say.</summary>
    public IReadOnlySet<string> Lost { get; private set; } = new HashSet<string>(StringComparer.Ordinal);

    /// <summary>Agents that the controller gave no work when it was last asked.</summary>
    public IReadOnlySet<string> Drained { get; private set; } = new HashSet<string>(StringComparer.Ordinal);

    /// <summary>What stands retained under these topics now, by topic.</summary>
    public async Task<IReadOnlyDictionary<BulletinTopic, Bulletin>> ReadAsync(
        IReadOnlyList<BulletinTopic> topics,
        CancellationToken cancellationToken
    )
    {
        var found = new Dictionary<BulletinTopic, Bulletin>();
        using var deadline = new Deadline(timeout, TimeProvider.System, cancellationToken);
        using var silence = new Deadline(Timeout.InfiniteTimeSpan, TimeProvider.System, deadline.Token);
        var watch = new RetainedWatch(session.Bulletin, Self, Controller);
        var patience = s_quiet + s_quiet; // At first, for a controller that is busy.
        try
        {
            await foreach (var notice in watch.RunAsync(topics, Listen, silence.Token))
            {
                found[notice.Topic] = notice;
            }
        }
        catch (OperationCanceledException) when (!cancellationToken.IsCancellationRequested)
        {
            // That was all.
        }

        Lost = watch.Lost;
        Drained = watch.Drained;
        return found;

        void Listen()
        {
            silence.Restart(watch.RoundTrip * 2 > patience ? watch.RoundTrip * 2 : patience);
            patience = s_quiet;
        }
    }

    /// <summary>Reads a job's state with other topics. A missing state is read twice: a busy machine mistakes delays for the end.</summary>
    public async Task<IEnumerable<Bulletin>> ReadJobAsync(JobId job, BulletinTopic[] others, CancellationToken cancellationToken)
    {
        var state = BulletinTopic.OfJob(job, Controller, BulletinKind.State);
        var found = await ReadAsync([state, .. others], cancellationToken);
        return (found.ContainsKey(state) ? found : await ReadAsync([state, .. others], cancellationToken)).Values;
    }

    /// <summary>Notices of several topics in one stream.</summary>
    public IAsyncEnumerable<Bulletin> WatchAsync(IReadOnlyList<BulletinTopic> topics, CancellationToken cancellationToken) =>
        new RetainedWatch(session.Bulletin, Self, Controller).RunAsync(topics, static () => { }, cancellationToken);

    /// <summary>How the controller says a job stands; null where it says nothing of it.</summary>
    public async Task<JobStatus?> StatusAsync(JobId job, CancellationToken cancellationToken) =>
        (await ReadJobAsync(job, [], cancellationToken)).Select(notice => StatusReading.StatusOf(notice, Senders)).FirstOrDefault();

    /// <summary>Asks something of a job and waits for the controller's answer; the status that answers it, null where the job is gone.</summary>
    /// <exception cref="JobFailedException">The controller did not answer in time.</exception>
    /// <exception cref="TopologyException">It refused.</exception>
    public async Task<JobStatus?> AskAsync(JobId job, DesiredJob wish, CancellationToken cancellationToken)
    {
        var request = $"{Self.Value}-{Convert.ToHexStringLower(RandomNumberGenerator.GetBytes(4))}";
        var json = FleetJson.Write(wish with { Request = request }, FleetJson.Default.DesiredJob);
        JobStatus? answer = null;
        bool IsAnswer(Bulletin notice)
        {
            answer = StatusReading.StatusOf(notice, Senders);
            return answer?.Request == request || (notice.Json.IsEmpty && wish.State == "deleted");
        }

        var question = BulletinTopic.OfJob(job, Self, BulletinKind.Desired);
        if (await AskAsync(question, json, BulletinTopic.OfJob(job, Controller, BulletinKind.State), IsAnswer, cancellationToken))
        {
            return answer?.Refusal is { } why ? throw new TopologyException($"refused by {Controller}: {why}") : answer;
        }

        throw new JobFailedException(
            $"controller '{Controller}' did not answer within {timeout.TotalSeconds:0.#} s; is it running on this broker, with the same {Names.Prefix}, and may '{Self}' write to job/{job}/{Self}/desired? ({Names.Controller} names another one)"
        )
        {
            IsTimeout = true,
        };
    }

    /// <summary>Asks the controller for a sign of life. False where it keeps silent, though the broker delivers the question: one that cannot write its state waits, and what it posted before grows old.</summary>
    public async Task<bool> IsControllerAnsweringAsync(CancellationToken cancellationToken)
    {
        var own = BulletinTopic.OfFleet(Self, BulletinKind.Event);
        var hasAsked = false;
        using var deadline = new Deadline(s_longestEcho, TimeProvider.System, cancellationToken);
        try
        {
            // The first notice is what the watch itself posts: from then on no answer is missed.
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
            // It kept silent, or this operator may not ask.
        }

        return !hasAsked;
    }

    /// <summary>Makes sure that the controller is there, before something is left for it.</summary>
    /// <exception cref="JobFailedException">It did not answer in time.</exception>
    public async Task RequireControllerAsync(CancellationToken cancellationToken)
    {
        var json = FleetJson.Write(new FleetQuestion { Ask = "listing" }, FleetJson.Default.FleetQuestion);
        var answers = BulletinTopic.OfFleet(Controller, BulletinKind.Event);
        static bool IsListing(Bulletin notice) => FleetJson.Read(notice.Json.Span, FleetJson.Default.FleetListing) is not null;
        if (await AskAsync(BulletinTopic.OfFleet(Self, BulletinKind.Event), json, answers, IsListing, cancellationToken))
        {
            return;
        }

        throw new JobFailedException(
            $"controller '{Controller}' did not answer within {timeout.TotalSeconds:0.#} s; is it running on this broker, with the same {Names.Prefix}? ({Names.Controller} names another one)"
        )
        {
            IsTimeout = true,
        };
    }

    public ValueTask DisposeAsync() => session.DisposeAsync();

    // A request is not retained, so it is repeated for a controller that is starting. The controller acts on it once.
    // No repeat follows the answer: it could delete a job that was submitted again.
    private async Task<bool> AskAsync(
        BulletinTopic question,
        byte[] json,
        BulletinTopic answers,
        Func<Bulletin, bool> isAnswer,
        CancellationToken cancellationToken
    )
    {
        var isAnswered = false;
        await Deadline.TryAsync(
            timeout,
            TimeProvider.System,
            token => TaskGroup.RunAsync(token, RepeatAsync, ListenAsync),
            cancellationToken
        );
        return isAnswered;

        async Task ListenAsync(CancellationToken token) =>
            isAnswered = await session.Bulletin.WatchAsync(answers, token).AnyAsync(isAnswer, token);

        async Task RepeatAsync(CancellationToken token)
        {
            try
            {
                while (true)
                {
                    await session.Bulletin.PostAsync(question, json, token);
                    await Task.Delay(TimeSpan.FromSeconds(2), TimeProvider.System, token);
                }
            }
            catch (ChannelException refused)
            {
                // To scripts it is the same as a controller that does not answer.
                throw new JobFailedException($"controller '{Controller}' was not asked: {refused.Message}", refused) { IsTimeout = true };
            }
        }
    }
}
