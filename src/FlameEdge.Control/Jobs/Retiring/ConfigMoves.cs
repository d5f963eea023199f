using System.Diagnostics.CodeAnalysis;
using FlameEdge.Channels;
using FlameEdge.Control.Content;
using FlameEdge.Control.Fleet;
using FlameEdge.Control.Jobs.Agents;
using FlameEdge.Control.Jobs.Controlling;
using FlameEdge.Diagnostics;
using FlameEdge.JobFile.Reading;
using FlameEdge.Topology;

namespace FlameEdge.Control.Jobs.Retiring;

/// <summary>Moves configurations between the broker and the controller's state. One copy is deleted only when the other exists.</summary>
[SuppressMessage("Design", "CA1001", Justification = "A semaphore holds nothing to dispose until its wait handle is used.")]
internal sealed class ConfigMoves(ControllerParts parts, StoredSteps steps)
{
    // Each read is a subscription, and some brokers allow a client only 50.
    private const int MaxReads = 12;

    // An operator may post a text while the one before is stored.
    private const int MaxAttempts = 3;
    private static readonly TimeSpan s_timeout = TimeSpan.FromSeconds(2);
    private readonly SemaphoreSlim _reads = new(MaxReads);

    // Each change of the roster makes the controller look at all retired agents again. The newest one must not wait behind them.
    private readonly SemaphoreSlim _laterReads = new(MaxReads);

    private FleetRoster Roster => parts.Core.Roster;

    /// <summary>Stores a retired agent's configuration, gives it to a replacement that has none, and clears the agent's topic.</summary>
    /// <exception cref="FlameEdgeException">The broker has refused a step.</exception>
    public async Task TakeAwayAsync(string agent, CancellationToken cancellationToken)
    {
        var turns = await steps.AskAsync(() => Roster.Retired.TakeFirstLook(agent), cancellationToken) ? _reads : _laterReads;
        var posted = await ReadAsync(agent, turns, cancellationToken);
        for (var attempt = 1; posted is not null; attempt++)
        {
            var message = posted.Message.ToArray();
            var isUsable = IsUsable(posted);
            await steps.ChangeAsync(() => isUsable && Roster.Configs.Keep(agent, message), cancellationToken);
            posted = await ReadAsync(agent, turns, cancellationToken);
            if (posted?.Message.Span.SequenceEqual(message) == true)
            {
                break;
            }

            if (attempt == MaxAttempts)
            {
                throw new ChannelException("its text keeps changing");
            }
        }

        if (posted is not null && await steps.AskAsync(() => Roster.Retired.Contains(agent), cancellationToken))
        {
            await parts.Bulletin.ClearAsync(posted.Topic, cancellationToken);
        }

        await PassOnAsync(agent, cancellationToken);
    }

    /// <summary>Posts the stored message of an agent that was taken back, unless it has another one. Its signature stays valid.</summary>
    /// <exception cref="FlameEdgeException">The broker has refused the message.</exception>
    public async Task RestoreAsync(string agent, CancellationToken cancellationToken)
    {
        if (await ReadAsync(agent, _reads, cancellationToken) is null && await StoredAsync(agent, cancellationToken) is { } message)
        {
            await PostAsync(agent, message, cancellationToken);
        }

        await parts.Inbox.PostAsync(_ => DropIfBack(agent), cancellationToken);
    }

    // No agent accepts another message.
    private static bool IsUsable(Bulletin posted) =>
        posted.Json.Length <= BulletinTopic.MaximumConfigBytes && JsonSpecReader.Read(posted.Json.Span, "config", new()) is SpecMapping;

    private static BulletinTopic TopicOf(string agent) => BulletinTopic.OfFleet(new(agent), BulletinKind.Config);

    private void DropIfBack(string agent)
    {
        if (!Roster.Retired.Contains(agent))
        {
            Roster.Configs.Drop(agent);
        }
    }

    // The tool has usually posted the copy. Other MQTT clients have not.
    private async Task PassOnAsync(string former, CancellationToken cancellationToken)
    {
        var heirs = Roster.Configs.Heirs;
        if (await steps.AskAsync(() => heirs.TryGetValue(former, out var name) ? name : null, cancellationToken) is not { } heir)
        {
            return;
        }

        var (mayWork, isSigned) = await steps.AskAsync(() => (MayWork(heir), parts.Core.Senders.RequireSigned), cancellationToken);
        if (
            mayWork
            && await StoredAsync(former, cancellationToken) is { } message
            && await ReadAsync(heir, _reads, cancellationToken) is null
        )
        {
            if (isSigned)
            {
                parts.Log.LogWarning(
                    $"{heir} replaces {former} without its configuration, because only an operator may sign the copy. "
                        + $"Run `flame-edge fleet config {heir} --like {former}`"
                );
            }
            else if (parts.Bulletin is IRepairingBulletin broker)
            {
                await PostAsync(heir, broker.Read(TopicOf(former), message).Json, cancellationToken);
            }
        }

        await parts.Inbox.PostAsync(_ => heirs.Remove(KeyValuePair.Create(former, heir)), cancellationToken);
    }

    // The topic of another controller must not get an agent's text.
    private bool MayWork(string name) =>
        parts.Core.MayWork(name) && !parts.Core.Controllers.Standbys.Any(standby => standby.Controller == name);

    private async Task<byte[]?> StoredAsync(string agent, CancellationToken cancellationToken)
    {
        if (await steps.AskAsync(() => Roster.Configs.Find(agent), cancellationToken) is not { } kept)
        {
            return null;
        }

        var message = await parts.State.BlobsOf(ContentEndpoint.Controller).ReadAsync(kept.Hash, cancellationToken);
        if (message is null)
        {
            parts.Log.LogWarning(
                $"the stored configuration of {agent} is missing or damaged. Publish it again with `flame-edge fleet config`"
            );
        }

        return message;
    }

    // The message goes out once. The session repeats its other retained messages, which would replace an operator's later text.
    private async Task PostAsync(string agent, ReadOnlyMemory<byte> message, CancellationToken cancellationToken)
    {
        var fault = parts.Bulletin is IRepairingBulletin broker
            ? await broker.PostForAgentsAsync([new(TopicOf(agent), message)], cancellationToken)
            : null;

        // A broker with MQTT 3.1.1 confirms a message that it refuses.
        if (fault is not null || await ReadAsync(agent, _reads, cancellationToken) is null)
        {
            throw new ChannelException(
                $"{fault ?? $"the broker has not kept the message for {agent}"}. The controller needs the right to publish on "
                    + "fleet/+/config, which `flame-edge topology acl` writes"
            );
        }
    }

    private async Task<Bulletin?> ReadAsync(string agent, SemaphoreSlim turns, CancellationToken cancellationToken)
    {
        await turns.WaitAsync(cancellationToken);
        try
        {
            return await parts.Bulletin.ReadAsync(TopicOf(agent), s_timeout, cancellationToken) is { Json.IsEmpty: false } posted
                ? posted
                : null;
        }
        finally
        {
            turns.Release();
        }
    }
}
