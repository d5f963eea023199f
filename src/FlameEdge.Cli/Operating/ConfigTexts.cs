using System.Text.Json;
using FlameEdge.Channels;
using FlameEdge.Diagnostics;
using FlameEdge.Operating;
using FlameEdge.Topology;
using FlameEdge.Topology.Reading;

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
            select new PostedConfig(
                name,
                saved?[name] ?? text,
                agent?.IsUp == true && !session.Lost.Contains(name),
                saved is null ? agent?.State?.Config?.Hash : null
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
}
