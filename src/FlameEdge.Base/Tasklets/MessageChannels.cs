using FlameEdge.Channels;
using FlameEdge.Channels.Forms;
using FlameEdge.Diagnostics;
using FlameEdge.Tasklets.Messages;
using FlameEdge.Topology;

namespace FlameEdge.Tasklets;

/// <summary>The channels on which one worker exchanges its own records. They last as long as its role. Thread-safe.</summary>
internal sealed class MessageChannels(RoleContext context, MessageForms forms) : IAsyncDisposable
{
    private readonly Lock _gate = new();
    private readonly Dictionary<IChannel, MessageChannel> _open = [];

    /// <summary>True if the channel carries records, so that nothing else may read it.</summary>
    public bool Has(IChannel channel)
    {
        lock (_gate)
        {
            return _open.ContainsKey(channel);
        }
    }

    /// <summary>Joins the channel at the first call.</summary>
    /// <exception cref="TopologyException">The role at the other end cannot receive records.</exception>
    public MessageChannel Open(IChannel channel)
    {
        if (BuiltInPeer(channel) is { } other)
        {
            throw new TopologyException(
                $"channel '{channel.Endpoint.Channel}' leads to role '{other.Name}', whose built-in program '{other.Program}' "
                    + "exchanges no messages of yours; add a channel between two roles of your own"
            );
        }

        lock (_gate)
        {
            return _open.TryGetValue(channel, out var open) ? open : _open[channel] = new(SetupOf(channel));
        }
    }

    /// <summary>Joins all channels that lead to roles of the user.</summary>
    public void OpenAll()
    {
        foreach (var channel in context.Channels.Values.Where(channel => BuiltInPeer(channel) is null))
        {
            Open(channel);
        }
    }

    /// <summary>Notifies the peers on all channels that the role has ended.</summary>
    public Task FinishAsync(CancellationToken cancellationToken) => Task.WhenAll(All().Select(open => open.FinishAsync(cancellationToken)));

    /// <inheritdoc/>
    public async ValueTask DisposeAsync() => await Task.WhenAll(All().Select(static open => open.CloseAsync()));

    private MessageChannel[] All()
    {
        lock (_gate)
        {
            return [.. _open.Values];
        }
    }

    private RoleSpec? BuiltInPeer(IChannel channel) =>
        context.Job.Graph.Roles.FirstOrDefault(role => role.Name == channel.Endpoint.OtherRole && Programs.BuiltIn.Contains(role.Program));

    private MessageSetup SetupOf(IChannel channel) =>
        new()
        {
            Channel = channel,
            Peers = () =>
                context.CohortOf(channel) is { Count: > 0 } cohort
                    ? [.. cohort.Select(static peer => peer.Id).Where(id => id != context.Worker.Id && !context.Absences.ContainsKey(id))]
                    : null,
            Forms = forms,
            Patience = context.Job.Rounds.Patience,
            State = context.HasAllData ? null : context.State,
            Time = context.Time,
            Logger = context.Logger,
            Say = line => context.Observer.Say(context.Worker.Id, line),
            Lacks = context.Lacks,
        };
}
