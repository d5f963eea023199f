using System.Security.Cryptography;
using FlameEdge.Channels;
using FlameEdge.Client.Jobs;
using FlameEdge.Control.Fleet;
using FlameEdge.Waiting;

namespace FlameEdge.Cli.Operating;

/// <summary>
/// Collects the agents' reports on posted configurations. Each agent's <c>state</c> has the hash of the text that it read last.
/// </summary>
internal static class ConfigAnswers
{
    private const int HashDigits = 16;

    /// <summary>Waits until every agent has read its text, or until the timeout. Returns the reports of the agents that answered.</summary>
    /// <param name="session">The operator's connection.</param>
    /// <param name="posted">The texts by agent.</param>
    public static async Task<IReadOnlyDictionary<string, ConfigReport>> ReadAsync(
        OperatorSession session,
        IReadOnlyDictionary<string, byte[]> posted,
        TimeSpan timeout,
        CancellationToken cancellationToken
    )
    {
        var answers = new Dictionary<string, ConfigReport>(StringComparer.Ordinal);
        var hashes = posted.ToDictionary(
            text => text.Key,
            text => Convert.ToHexStringLower(SHA256.HashData(text.Value))[..HashDigits],
            StringComparer.Ordinal
        );
        using var deadline = new Deadline(timeout, TimeProvider.System, cancellationToken);
        try
        {
            await foreach (
                var notice in answers.Count == hashes.Count
                    ? AsyncEnumerable.Empty<Bulletin>()
                    : session.WatchAsync([BulletinTopic.AnyOfFleet(BulletinKind.State)], deadline.Token)
            )
            {
                if (
                    notice.Topic.Agent is { } agent
                    && hashes.TryGetValue(agent.Value, out var hash)
                    && FleetJson.Read(notice.Json.Span, FleetJson.Default.AgentState)?.Config is { } report
                    && report.Hash == hash
                )
                {
                    answers[agent.Value] = report;
                    if (answers.Count == hashes.Count)
                    {
                        break;
                    }
                }
            }
        }
        catch (OperationCanceledException) when (!cancellationToken.IsCancellationRequested)
        {
            // The caller names the agents that have not answered.
        }

        return answers;
    }
}
