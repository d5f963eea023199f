using System.Buffers;
using System.Collections.Concurrent;
using FlameEdge.Channels;
using FlameEdge.Channels.Presence;
using FlameEdge.Control.Content;
using FlameEdge.Mqtt.Presence;
using FlameEdge.Topology;

namespace FlameEdge.Mqtt;

/// <content>Finds the worker's peers. A worker that joins sends its note to their agents, and they answer with theirs.</content>
internal sealed partial class MqttChannel
{
    private readonly PresenceSender _notes;
    private readonly PresenceQuestions _questions;
    private readonly ProtocolCheck _protocol;
    private readonly EarlyPackets _early = new();
    private readonly ConcurrentDictionary<WorkerId, long> _unseen = new();

    // A bridge carries no other agent's heartbeat. The controller meets all agents of a job on this channel, so it forwards their wills.
    private bool CarriesWills => Endpoint.Channel == ContentEndpoint.Channel;

    /// <summary>Handles a worker's presence.</summary>
    internal void Here(HereTopic topic, HereMessage message)
    {
        var worker = new WorkerId(message.Worker);
        if (topic.Channel != Endpoint.Channel || topic.Group != Endpoint.Group || topic.Job != Endpoint.Job || worker == Endpoint.Self)
        {
            return;
        }

        if (!_placement.TryGetValue(worker, out var placed) || placed != topic.Agent)
        {
            // This end asks the worker as soon as it has a place.
            Endpoint.Wanted?.Add(worker, topic.Agent);
            return;
        }

        var former = _presence.NoteOf(worker);
        if (message.Asks == true)
        {
            _notes.Answer(placed);
        }

        _presence.Take(placed, worker, message);
        TakeLag(worker);
        NotifyPresenceChanged();
        if (message.Note?.Bridged == true && (former?.Bridged != true || message.Asks == true))
        {
            ForwardWills(_placement, to: [placed]);
        }

        if (message.Will is { } will && CarriesWills && worker == ContentEndpoint.Controller)
        {
            _session.TakeWill(new AgentId(will.Agent), will.Alive);
        }
    }

    /// <summary>Handles an agent's heartbeat.</summary>
    internal void Alive(AgentId agent, AliveNote note)
    {
        _protocol.Check(agent, note);
        _presence.Alive(agent, note);
        NotifyPresenceChanged();
        if (note.State == AliveNote.Lost)
        {
            var bridged = _placement.Where(peer => _presence.NoteOf(peer.Key)?.Bridged == true).Select(static peer => peer.Value);
            ForwardWills(_placement.Where(peer => peer.Value == agent), bridged);
        }
    }

    /// <summary>Called when the control connection is new. Each peer must then show that it is still there.</summary>
    internal void Connecting()
    {
        _presence.Reconnected();
        _questions.Reset();
        _recheck.Restart();
    }

    /// <summary>Called when the new control connection may be used. Notes in both directions may have been lost.</summary>
    internal void AskPeers() => _notes.Ask(_placement.Values);

    private void Arrived(Peer peer)
    {
        _exchange.Arrived(peer);
        TakeLag(peer.Worker);
        _questions.Found(peer.Worker);
        TakeEarly(peer.Worker);
    }

    private void KeepEarly(WorkerId worker, long incarnation, ReadOnlySequence<byte> packet)
    {
        if (!_placement.TryGetValue(worker, out var agent))
        {
            return;
        }

        _early.Add(worker, agent, packet);
        if (_exchange.Peers.Any(peer => peer.Worker == worker && peer.Incarnation >= incarnation))
        {
            TakeEarly(worker); // It has arrived meanwhile.
            return;
        }

        _unseen[worker] = incarnation;
        _questions.Heard(worker, agent);
        _recheck.Hurry();
    }

    private void TakeEarly(WorkerId worker)
    {
        foreach (var (sender, agent, packet) in _early.Take(worker))
        {
            _exchange.Take(agent, sender, new(packet));
        }
    }

    private void ForwardWills(IEnumerable<KeyValuePair<WorkerId, AgentId>> of, IEnumerable<AgentId> to)
    {
        if (!CarriesWills || Endpoint.Self != ContentEndpoint.Controller)
        {
            return;
        }

        foreach (var (worker, agent) in of)
        {
            if (_presence.LastOf(worker, agent).Sign is not { State: AliveNote.Lost } will)
            {
                continue;
            }

            foreach (var receiver in to.Where(receiver => receiver != agent))
            {
                _notes.Forward(new(agent.Value, will), receiver);
            }
        }
    }

    // A peer also counts as missing if packets have arrived from a newer incarnation than the one in its note.
    private Task AskMissingAsync(CancellationToken cancellationToken)
    {
        var unseen = _unseen.ToArray().ToDictionary();
        _unseen.Clear();
        var here = _exchange
            .Peers.Where(peer => peer.Incarnation >= unseen.GetValueOrDefault(peer.Worker) && _presence.IsConfirmed(peer.Worker))
            .Select(static peer => peer.Worker)
            .ToHashSet();
        _notes.Ask(_questions.TakeDue(_isJoined ? _placement.Where(peer => !here.Contains(peer.Key)) : []));
        return Task.CompletedTask;
    }

    private void NotifyPresenceChanged()
    {
        if (IsDirect)
        {
            _session.Direct.PresenceChanged();
        }
    }
}
