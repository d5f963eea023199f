using System.Threading.Channels;
using FlameEdge.Channels;
using FlameEdge.Control.Fleet;
using FlameEdge.Control.Jobs.Controlling;
using FlameEdge.Topology;
using FlameEdge.Waiting;

namespace FlameEdge.Control.Jobs.Repairing;

/// <summary>Sends the controller's messages on agents' own topics in the background. Its callers repeat what has no effect.</summary>
internal sealed class AgentTopicPosts(ControllerParts parts)
{
    private const int MaxBatch = 1000;

    // Each batch costs a connection.
    private static readonly TimeSpan s_gathering = TimeSpan.FromMilliseconds(500);
    private readonly Channel<Post> _waiting = Queues.DropOldest<Post>(BulletinTopic.MaxAgents, "notices");

    /// <summary>Adds a life sign.</summary>
    public void Add(AgentId agent, Bulletin sign) => _waiting.Writer.TryWrite(new(agent, sign));

    /// <summary>Adds a <see cref="RepeatRequest"/>.</summary>
    public void Ask(AgentId agent) => _waiting.Writer.TryWrite(new(agent, null));

    /// <summary>Sends until cancelled. Of several failures in a row, it logs the first.</summary>
    public async Task RunAsync(CancellationToken cancellationToken)
    {
        var hasFailed = false;
        while (await _waiting.Reader.WaitToReadAsync(cancellationToken))
        {
            await Task.Delay(hasFailed ? RepeatPace.Patience : s_gathering, parts.Time, cancellationToken);
            List<Post> batch = [];
            while (batch.Count < MaxBatch && _waiting.Reader.TryRead(out var post))
            {
                batch.Add(post);
            }

            var fault = parts.Bulletin is IRepairingBulletin broker ? await SendAsync(broker, batch, cancellationToken) : null;
            if (fault is not null && !hasFailed)
            {
                parts.Log.LogWarning(
                    $"the controller cannot correct the retained messages of '{batch[0].Agent}', so tools may show an old "
                        + $"condition: {fault}. It needs the right to publish on fleet/+/alive and live/+/repeat, "
                        + "which `flame-edge topology acl` writes"
                );
            }

            hasFailed = fault is not null;
        }
    }

    // The requests come last, so that no life sign of the controller replaces an agent's answer.
    private static async Task<string?> SendAsync(IRepairingBulletin broker, List<Post> batch, CancellationToken cancellationToken)
    {
        List<Bulletin> signs = [.. batch.Select(static post => post.Sign).OfType<Bulletin>()];
        List<AgentId> asked = [.. batch.Where(static post => post.Sign is null).Select(static post => post.Agent)];
        var fault = signs.Count > 0 ? await broker.PostForAgentsAsync(signs, cancellationToken) : null;
        return (asked.Count > 0 ? await broker.AskAgentsAsync(asked, cancellationToken) : null) ?? fault;
    }

    private sealed record Post(AgentId Agent, Bulletin? Sign);
}
