using System.Threading.Channels;
using FlameEdge.Channels;
using FlameEdge.Control.Fleet;
using FlameEdge.Control.Jobs.Controlling;
using FlameEdge.Waiting;

namespace FlameEdge.Control.Jobs.Repairing;

/// <summary>Sends the controller's messages on agents' own topics in the background. Its callers repeat what has no effect.</summary>
internal sealed class AgentTopicPosts(ControllerParts parts)
{
    private const int MaxBatch = 1000;

    // Each batch costs a connection.
    private static readonly TimeSpan s_gathering = TimeSpan.FromMilliseconds(500);
    private readonly Channel<Bulletin> _waiting = Queues.DropOldest<Bulletin>(BulletinTopic.MaxAgents, "notices");

    public void Add(Bulletin notice) => _waiting.Writer.TryWrite(notice);

    /// <summary>Sends until cancelled. Of several failures in a row, it logs the first.</summary>
    public async Task RunAsync(CancellationToken cancellationToken)
    {
        var hasFailed = false;
        while (await _waiting.Reader.WaitToReadAsync(cancellationToken))
        {
            await Task.Delay(hasFailed ? RepeatPace.Patience : s_gathering, parts.Time, cancellationToken);
            List<Bulletin> batch = [];
            while (batch.Count < MaxBatch && _waiting.Reader.TryRead(out var notice))
            {
                batch.Add(notice);
            }

            var fault = parts.Bulletin is IRepairingBulletin broker ? await broker.PostForAgentsAsync(batch, cancellationToken) : null;
            if (fault is not null && !hasFailed)
            {
                parts.Log.LogWarning(
                    $"the controller cannot correct the retained messages of '{batch[0].Topic.Agent}', so tools may show an old "
                        + $"condition: {fault}. It needs the right to publish on fleet/+/alive and fleet/+/birth, "
                        + "which `flame-edge topology acl` writes"
                );
            }

            hasFailed = fault is not null;
        }
    }
}
