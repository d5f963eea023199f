using FlameEdge.Collaborative.Boosting;
using FlameEdge.Collaborative.Packets;
using FlameEdge.Waiting;

namespace FlameEdge.Collaborative;

/// <summary>
/// Applies refreshes to specialists (our design). The specialist must match the helper's last version, and the result must pass the gate.
/// </summary>
internal sealed class RefreshIntake(
    SiteSetup setup,
    CanoeSettings settings,
    Ensemble ensemble,
    ExampleStore replay,
    Func<ulong, bool> isRevoked,
    TimeProvider clock
)
{
    private const int MaxWaiting = 16;
    private readonly ulong[] _labelIds = setup.LabelIds;
    private readonly Queue<(RefreshPacket Packet, string Helper, ulong Content)> _waiting = [];

    /// <summary>Queues a refresh for the next batch. If more than 16 wait, the oldest is dropped.</summary>
    public void Deliver(RefreshPacket packet, string helper, ulong content)
    {
        _waiting.Enqueue((packet, helper, content));
        if (_waiting.Count > MaxWaiting)
        {
            _waiting.Dequeue();
            Queues.CountDrop("Canoe packets");
        }
    }

    /// <summary>Returns the hash of a class's specialist as it was received, or 0 if there is none.</summary>
    public ulong Held(int label) => ensemble.Of(label).FirstOrDefault() is { } stage ? SentKnowledge.HashOf(stage.Arrived.Parameters) : 0;

    /// <summary>Tests the queued refreshes, applies those that pass, and returns the verdicts.</summary>
    public IReadOnlyList<Verdict> Install()
    {
        List<Verdict> verdicts = [];
        while (_waiting.TryDequeue(out var arrived))
        {
            foreach (var refresh in arrived.Packet.Classes)
            {
                verdicts.Add(
                    new Verdict(
                        setup.Name,
                        arrived.Helper,
                        refresh.LabelId,
                        arrived.Content,
                        Admit(arrived.Packet, refresh, arrived.Helper, arrived.Content),
                        0
                    )
                );
            }
        }

        return verdicts;
    }

    private Refusal? Admit(RefreshPacket packet, ClassRefresh refresh, string helper, ulong content)
    {
        if (packet.InputContract != setup.InputContract)
        {
            return Refusal.OtherInput;
        }

        if (packet.Expires < clock.GetUtcNow())
        {
            return Refusal.Expired;
        }

        var label = Array.IndexOf(_labelIds, refresh.LabelId);
        if (
            label < 0
            || ensemble.Of(label).FirstOrDefault(stage => SentKnowledge.HashOf(stage.Arrived.Parameters) == refresh.Base) is not { } held
            || held.Network.Parameters.Length != refresh.Change.Length
        )
        {
            return Refusal.BrokenChain;
        }

        // Knowledge from a revoked model stays revoked, however often it is refreshed.
        if (isRevoked(held.Origin.ModelHash) || isRevoked(packet.ModelHash))
        {
            return Refusal.Revoked;
        }

        var changed = held.Refreshed(refresh.Change, held.Origin with { Helper = helper, Content = content });
        var others = replay.Classes.Where(other => other != label).SelectMany(replay.Rows).ToList();
        var refusal = settings.IsGated ? AcceptanceGate.Judge(changed, ensemble.Model, replay.Rows(label), others) : null;
        if (refusal is null)
        {
            ensemble.Remove(held);
            ensemble.Add(changed);
        }

        return refusal;
    }
}
