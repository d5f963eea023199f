using System.Collections.Concurrent;
using System.Text.Json;
using FlameEdge.Agent.Configuration;
using FlameEdge.Channels;
using FlameEdge.Client.Jobs;
using FlameEdge.Control.Fleet;
using FlameEdge.Diagnostics;
using FlameEdge.JobFile.Reading;
using FlameEdge.Topology;
using FlameEdge.Waiting;

namespace FlameEdge.Cli.Operating;

/// <summary>Reads the texts of agents' <c>config</c> topics from the broker or from a file.</summary>
internal static class ConfigTexts
{
    /// <summary>Reads the posted configuration of each wanted agent, sorted by name.</summary>
    /// <param name="session">The operator's connection.</param>
    /// <param name="isWanted">Selects agents by name.</param>
    /// <param name="saved">Texts that replace those at the broker; null for none. Agents without such a text are left out.</param>
    public static async Task<IReadOnlyList<PostedConfig>> ReadAsync(
        OperatorSession session,
        Func<string, bool> isWanted,
        IReadOnlyDictionary<string, byte[]>? saved,
        CancellationToken cancellationToken
    )
    {
        var notices = await session.ReadAsync([.. FleetReading.Topics, BulletinTopic.AnyOfFleet(BulletinKind.Config)], cancellationToken);
        var fleet = FleetOf(session, notices);
        return
        [
            .. from name in saved?.Keys ?? fleet.Keys
            where isWanted(name)
            orderby name
            let text = Of(session, notices, name, fleet.GetValueOrDefault(name))
            select saved is null ? text : text with { Json = ConfigStamp.With(saved[name], null), Hash = null, IsOutdated = false },
        ];
    }

    /// <summary>Reads the posted configuration for each name, also if no agent of that name has announced itself.</summary>
    public static async Task<IReadOnlyList<PostedConfig>> ReadNamedAsync(
        OperatorSession session,
        IReadOnlyList<string> names,
        CancellationToken cancellationToken
    )
    {
        BulletinKind[] kinds = [BulletinKind.Config, BulletinKind.Birth, BulletinKind.State, BulletinKind.Alive];
        var topics = names.SelectMany(name => kinds.Select(kind => BulletinTopic.OfFleet(new AgentId(name), kind)));

        // With a wildcard, the read also asks the controller which agents are lost.
        var notices = await session.ReadAsync([.. topics, BulletinTopic.AnyOfFleet(BulletinKind.Alive)], cancellationToken);
        var fleet = FleetOf(session, notices);
        return [.. names.Select(name => Of(session, notices, name, fleet.GetValueOrDefault(name)))];
    }

    /// <summary>Asks the agents for the texts that the broker has lost. The text of an agent that does not answer stays lost.</summary>
    public static async Task<IReadOnlyList<PostedConfig>> CompleteAsync(
        OperatorSession session,
        IReadOnlyList<PostedConfig> texts,
        TimeSpan timeout,
        CancellationToken cancellationToken
    )
    {
        var asked = texts
            .Where(static text => text is { IsLost: true, IsUp: true, Stamp: not null })
            .Select(static text => new AgentId(text.Agent))
            .ToHashSet();
        ConcurrentDictionary<string, byte[]> answers = [];
        if (asked.Count > 0)
        {
            await Deadline.TryAsync(
                timeout,
                TimeProvider.System,
                limit =>
                    TaskGroup.RunAsync(
                        limit,
                        token => ListenAsync(session.Bulletin, asked, answers, token),
                        token => AskAsync(session, asked.Where(agent => !answers.ContainsKey(agent.Value)), token)
                    ),
                cancellationToken
            );
        }

        return
        [
            .. texts.Select(text =>
                answers.TryGetValue(text.Agent, out var json)
                    ? text with
                    {
                        Json = json,
                        Hash = null,
                        IsOutdated = false,
                        Signature = null,
                    }
                    : text
            ),
        ];
    }

    /// <summary>Reads the configuration texts of a file, by agent.</summary>
    /// <exception cref="TopologyException">The file cannot be read, or is not a JSON object with an object for each agent.</exception>
    public static IReadOnlyDictionary<string, byte[]> Read(string file)
    {
        try
        {
            using var document = JsonDocument.Parse(JsonFile.ToStrict(JsonFile.ReadUtf8(file)));
            return document
                .RootElement.EnumerateObject()
                .ToDictionary(
                    agent =>
                        SafeName.IsSafe(agent.Name)
                            ? agent.Name
                            : throw new TopologyException($"{file}: '{agent.Name}' cannot be an agent's name"),
                    agent =>
                        agent.Value.ValueKind == JsonValueKind.Object
                            ? System.Text.Encoding.UTF8.GetBytes(agent.Value.GetRawText())
                            : throw new TopologyException($"{file}: the text of '{agent.Name}' is not a JSON object"),
                    StringComparer.Ordinal
                );
        }
        catch (Exception exception)
            when (exception is IOException or UnauthorizedAccessException or JsonException or InvalidOperationException or ArgumentException
            )
        {
            throw new TopologyException(
                $"{file} contains no configurations: {exception.Message} `flame-edge fleet config '*' --format json` writes such a file",
                exception
            );
        }
    }

    private static Dictionary<string, AgentReading> FleetOf(
        OperatorSession session,
        IReadOnlyDictionary<BulletinTopic, Bulletin> notices
    ) => FleetReading.Of(notices, session.Senders).ToDictionary(agent => agent.Birth.Agent, StringComparer.Ordinal);

    private static PostedConfig Of(
        OperatorSession session,
        IReadOnlyDictionary<BulletinTopic, Bulletin> notices,
        string name,
        AgentReading? agent
    )
    {
        var posted = notices.GetValueOrDefault(BulletinTopic.OfFleet(new AgentId(name), BulletinKind.Config));
        var birth = notices.GetValueOrDefault(BulletinTopic.OfFleet(new AgentId(name), BulletinKind.Birth));
        var text = posted?.Json ?? default;
        var stamp = ConfigStamp.Of(text);
        var accepted = agent?.State?.Config?.Posted;
        return new(name, ConfigStamp.With(text, null), agent?.IsUp == true && !session.Lost.Contains(name), agent?.State?.Config?.Hash)
        {
            Stamp = agent is null ? null : Math.Max(stamp ?? 0, accepted ?? 0),
            IsOutdated = stamp < accepted,
            Signature = posted?.Signature,
            IsAnnounced = agent is not null,
            IsNoAgent =
                agent is null
                && (
                    !session.Senders.MayWork(name)
                    || name == session.Controller.Value
                    || (birth is not null && FleetJson.Read(birth.Json.Span, FleetJson.Default.ControllerBirth) is not null)
                ),
        };
    }

    // The request is repeated, because an answer may come before the subscription is active.
    private static async Task AskAsync(OperatorSession session, IEnumerable<AgentId> silent, CancellationToken cancellationToken)
    {
        for (var pause = TimeSpan.FromSeconds(1); ; pause *= 2)
        {
            foreach (var agent in silent)
            {
                var topic = session.Session.Topics.Notice(BulletinTopic.OfFleet(agent, BulletinKind.Config));
                await session.Session.Control.PublishAsync(topic, ConfigRequest.Create(), retain: false, cancellationToken);
            }

            await Task.Delay(pause, TimeProvider.System, cancellationToken);
        }
    }

    private static async Task ListenAsync(
        IBulletin bulletin,
        HashSet<AgentId> asked,
        ConcurrentDictionary<string, byte[]> answers,
        CancellationToken cancellationToken
    )
    {
        await foreach (var notice in bulletin.WatchAsync(BulletinTopic.AnyOfFleet(BulletinKind.Event), cancellationToken))
        {
            if (
                FleetJson.Read(notice.Json.Span, FleetJson.Default.AgentEvent) is { Event: ConfigRequest.Answer, Config: { } text }
                && notice.Topic.Agent is { } sender
                && asked.Contains(sender)
            )
            {
                answers[sender.Value] = ConfigStamp.With(System.Text.Encoding.UTF8.GetBytes(text), null);
            }

            if (answers.Count == asked.Count)
            {
                return;
            }
        }
    }
}
