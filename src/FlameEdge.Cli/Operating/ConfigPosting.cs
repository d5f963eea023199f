using System.CommandLine;
using FlameEdge.Agent;
using FlameEdge.Channels;
using FlameEdge.Client.Jobs;
using FlameEdge.Diagnostics;
using FlameEdge.Topology;

namespace FlameEdge.Cli.Operating;

/// <summary>Posts texts on agents' <c>config</c> topics, and reports what the agents make of them.</summary>
internal static class ConfigPosting
{
    /// <summary>Posts a new text for each agent, and returns these texts.</summary>
    /// <param name="texts">What is posted for the agents so far.</param>
    /// <param name="start">Returns the text to which the change applies; empty for none.</param>
    /// <exception cref="TopologyException">An agent would refuse its text. Nothing was posted.</exception>
    public static async Task<Dictionary<string, byte[]>> PostAsync(
        OperatorSession session,
        IReadOnlyList<PostedConfig> texts,
        ConfigChange change,
        Func<PostedConfig, ReadOnlyMemory<byte>> start,
        CancellationToken cancellationToken
    )
    {
        // Build all texts before publishing the first, because a partial change is hard to notice.
        var changed = texts.ToDictionary(
            text => text.Agent,
            text => text.Stamped(change.Apply(start(text), text.Agent), TimeProvider.System.GetUtcNow()),
            StringComparer.Ordinal
        );
        if (changed.FirstOrDefault(text => text.Value.Length > BulletinTopic.MaximumConfigBytes) is { Key: { } longest })
        {
            throw new TopologyException(
                $"the text for {longest} would have more than {BulletinTopic.MaximumConfigBytes >> 10} KiB, "
                    + "which no agent reads; nothing was published"
            );
        }

        foreach (var (agent, json) in changed)
        {
            await session.Bulletin.PostAsync(BulletinTopic.OfFleet(new AgentId(agent), BulletinKind.Config), json, cancellationToken);
        }

        return changed;
    }

    /// <summary>Waits for the agents that are online, writes a line for each agent, and returns the exit code.</summary>
    public static async Task<int> ReportAsync(
        OperatorSession session,
        IReadOnlyList<PostedConfig> texts,
        Dictionary<string, byte[]> changed,
        TimeSpan patience,
        InvocationConfiguration streams,
        CancellationToken cancellationToken
    )
    {
        var output = streams.Output;
        var present = texts.Where(text => text.IsUp).ToDictionary(text => text.Agent, text => changed[text.Agent], StringComparer.Ordinal);
        var answers = present.Count == 0 ? null : await ConfigAnswers.ReadAsync(session, present, patience, cancellationToken);
        var code = ExitCode.Ok;
        foreach (var (agent, isAnnounced) in texts.Select(text => (text.Agent, text.IsAnnounced)))
        {
            if (!isAnnounced)
            {
                output.WriteLine($"{agent}: published; it is offline, has not announced itself, and reads the text when it starts");
            }
            else if (!present.ContainsKey(agent))
            {
                output.WriteLine($"{agent}: published; it is offline and reads the text when it is back");
            }
            else if (answers?.GetValueOrDefault(agent) is not { } report)
            {
                output.WriteLine(
                    $"{agent}: published, but it has not answered within {patience.TotalSeconds:0.#} s; "
                        + $"`flame-edge fleet show {agent}` shows which configuration it uses"
                );
                if (code == ExitCode.Ok)
                {
                    code = ExitCode.TimedOut;
                }
            }
            else if (report.Refused.Count > 0)
            {
                output.WriteLine($"{agent}: refuses {string.Join("; ", report.Refused.Select(key => $"{key.Key}: {key.Why}"))}");
                code = ExitCode.BadJob;
            }
            else
            {
                var later = report.NeedsRestart.Count > 0 ? $"; after its next start: {string.Join(", ", report.NeedsRestart)}" : "";
                output.WriteLine($"{agent}: in force{later}");
            }
        }

        foreach (var text in texts)
        {
            RemovedItems.Warn(text, changed[text.Agent], answers?.GetValueOrDefault(text.Agent), streams.Error);
        }

        return code;
    }
}
