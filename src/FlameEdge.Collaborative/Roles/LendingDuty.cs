using System.Buffers;
using FlameEdge.Channels;
using FlameEdge.Collaborative.Live;
using FlameEdge.Collaborative.Messages;
using FlameEdge.Collaborative.Packets;
using FlameEdge.Diagnostics;
using FlameEdge.Tasklets;
using FlameEdge.Topology;

namespace FlameEdge.Collaborative.Roles;

/// <summary>Borrows models from a live site's neighbours when it needs them, and lends its own.</summary>
/// <param name="context">The job and the worker.</param>
/// <param name="site">The site that borrows and lends.</param>
/// <param name="setup">The format of its rows.</param>
/// <param name="events">Reports each step.</param>
/// <param name="outbox">Sends the messages.</param>
/// <param name="packets">The channel to the neighbours.</param>
internal sealed class LendingDuty(
    RoleContext context,
    SharedSite site,
    SiteSetup setup,
    SiteEvents events,
    SiteSender outbox,
    IChannel packets
)
{
    private const int MaxModelBytes = 1 << 20;
    private const int MaxPerDay = 100;
    private const int PerMinute = 10;

    // Requests for packets count from 0. Readers of the events identify a request by its number, so the ranges must differ.
    private const uint FirstNumber = 0x8000;
    private readonly PullLimit _limit = new(context.Time, PerMinute);
    private readonly ulong[] _labelIds = setup.LabelIds;
    private uint _last = ((uint)(packets.Endpoint.Incarnation & 0xFFFF) << 16) + FirstNumber;
    private (uint Number, string Helper, long Since)? _asked;
    private Tally _today = new(default, 0, 0);

    /// <summary>The bytes of the models that were received today. Thread-safe.</summary>
    public long BytesToday => _today is var (day, _, bytes) && day == Day ? bytes : 0;

    private DateOnly Day => DateOnly.FromDateTime(context.Time.GetUtcNow().UtcDateTime);

    /// <summary>Asks a neighbour if the site needs a model. Only one request is open at a time.</summary>
    public void Ask(long batch)
    {
        // List the neighbours each time, because they come and go.
        string[] helpers =
        [
            .. packets.Peers.Select(static peer => peer.Worker.Value).Except(context.Job.Canoe.Denied).Order(StringComparer.Ordinal),
        ];
        if (_asked is { } open)
        {
            if (context.Time.GetElapsedTime(open.Since) < context.Job.Rounds.Patience)
            {
                return;
            }

            _asked = null;
            site.Receive(open.Helper, null, helpers.Length);
        }

        if (Today().Requests < MaxPerDay && site.Ask(helpers) is var (helper, wish))
        {
            _today = _today with { Requests = _today.Requests + 1 };
            _asked = (++_last, helper, context.Time.GetTimestamp());
            outbox.Send(packets, new WorkerId(helper), MessageKind.Wish, WishMessage.Write(_last, wish), batch);
            events.Wish(batch, _last, helper);
        }
    }

    /// <summary>Answers a neighbour. The answer is empty if no local model is clearly closer, or if the neighbour asks too often.</summary>
    /// <exception cref="PayloadException">The message is not a request for a model.</exception>
    public void Answer(WorkerId target, Message message, long batch)
    {
        var (number, wish) = WishMessage.Read(message.Head.Span, setup.RowSize);
        var model = _limit.Take(target) ? site.Lend(wish) : null;
        var body = model is null ? null : PacketWriter.Write(model.Model);
        outbox.Send(packets, target, MessageKind.Loan, WishMessage.Write(number, new(model?.Conditions ?? new([]), 0)), batch, body);
        events.Lent(batch, number, target.Value, body?.Length ?? 0, body is null ? null : SiteEvents.Hex(PacketWriter.ContentHash(body)));
    }

    /// <summary>Handles a neighbour's answer.</summary>
    /// <exception cref="PayloadException">The neighbour was not asked, or its model does not fit.</exception>
    public void Receive(WorkerId helper, Message message, long batch)
    {
        var (number, about) = WishMessage.Read(message.Head.Span, setup.RowSize);
        if (_asked is not { } open || open.Number != number || open.Helper != helper.Value)
        {
            throw new PayloadException("this site has not asked it for a model");
        }

        _asked = null;
        if (message.Body.IsEmpty)
        {
            site.Receive(helper.Value, null, packets.Peers.Count);
            return;
        }

        try
        {
            var bytes =
                message.Body.Length <= MaxModelBytes
                    ? message.Body.ToArray()
                    : throw new PayloadException($"a model of {message.Body.Length} bytes is larger than {MaxModelBytes}");
            if (
                PacketReader.Read(bytes).Model is not { } sent
                || ModelOrder.Of(sent, _labelIds, site.Classes.Common) is not { } model
                || model.InputContract != setup.InputContract
                || model.Layers[0].Inputs != setup.RowSize
                || about.Conditions.Means.Count == 0
            )
            {
                throw new PayloadException("its model is for other values or classes");
            }

            _today = Today() with { Bytes = _today.Bytes + bytes.Length };
            events.Received(batch, number, helper.Value, bytes.Length, SiteEvents.Hex(PacketWriter.ContentHash(bytes)));
            site.Receive(helper.Value, new(about.Conditions, model), packets.Peers.Count);
        }
        catch (PayloadException)
        {
            site.Receive(helper.Value, null, packets.Peers.Count);
            throw;
        }
    }

    private Tally Today() => _today = Day is var day && day == _today.Day ? _today : new(day, 0, 0);

    private sealed record Tally(DateOnly Day, int Requests, long Bytes);
}
