using System.Collections.Concurrent;
using System.Text.Json;
using FlameEdge.Agent.Configuration;
using FlameEdge.Channels;
using FlameEdge.Control.Fleet;
using FlameEdge.Diagnostics;
using FlameEdge.Operating;
using FlameEdge.Topology;
using FlameEdge.Topology.Reading;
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
        var fleet = FleetReading.Of(notices, session.Senders).ToDictionary(agent => agent.Birth.Agent, StringComparer.Ordinal);
        var names = saved?.Keys ?? fleet.Keys;
        return
        [
            .. from name in names
            where isWanted(name)
            orderby name
            let agent = fleet.GetValueOrDefault(name)
            let text = notices.GetValueOrDefault(BulletinTopic.OfFleet(new AgentId(name), BulletinKind.Config))?.Json ?? default
            let stamp = ConfigStamp.Of(text)
            let accepted = agent?.State?.Config?.Posted
            select new PostedConfig(
                name,
                ConfigStamp.With(saved?[name] ?? text, null),
                agent?.IsUp == true && !session.Lost.Contains(name),
                saved is null ? agent?.State?.Config?.Hash : null
            )
            {
                Stamp = agent?.Birth.Supports.Contains(ConfigRequest.Support) == true ? Math.Max(stamp ?? 0, accepted ?? 0) : null,
                IsOutdated = saved is null && stamp < accepted,
            },
        ];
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
                answers.TryGetValue(text.Agent, out var json) ? text with { Json = json, Hash = null, IsOutdated = false } : text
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
