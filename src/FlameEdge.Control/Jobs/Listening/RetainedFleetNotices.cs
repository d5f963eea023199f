using FlameEdge.Channels;
using FlameEdge.Control.Fleet;
using FlameEdge.Diagnostics;
using FlameEdge.Topology;
using Microsoft.Extensions.Logging;

namespace FlameEdge.Control.Jobs.Listening;

/// <summary>Reads and deletes retained messages by their exact topics.</summary>
/// <param name="bulletin">The broker's messages.</param>
/// <param name="take">Gets each message that was read.</param>
/// <param name="logger">Logs failures.</param>
internal sealed partial class RetainedFleetNotices(IBulletin bulletin, Func<Bulletin, CancellationToken, ValueTask> take, ILogger logger)
{
    private static readonly TimeSpan s_timeout = TimeSpan.FromSeconds(2);

    /// <summary>Reads the retained messages of an agent.</summary>
    public async Task ReadAsync(AgentId agent, CancellationToken cancellationToken)
    {
        try
        {
            foreach (var kind in new[] { BulletinKind.Alive, BulletinKind.Task, BulletinKind.State, BulletinKind.Birth })
            {
                if (await bulletin.ReadAsync(BulletinTopic.OfFleet(agent, kind), s_timeout, cancellationToken) is { } notice)
                {
                    await take(notice, cancellationToken);
                }
            }
        }
        catch (ChannelException exception)
        {
            LogNotRead(agent.Value, exception.Message);
        }
    }

    /// <summary>
    /// Finds the controller that claims the higher epoch which an agent follows. Reads the agent's task, then the birth message of the
    /// controller named there.
    /// </summary>
    /// <returns>False if the messages could not be read.</returns>
    public async Task<bool> ReadClaimAsync(BulletinTopic source, CancellationToken cancellationToken)
    {
        try
        {
            var message = await bulletin.ReadAsync(source, s_timeout, cancellationToken);
            if (
                message is not null
                && FleetJson.Read(message.Json.Span, FleetJson.Default.AgentTask) is { } task
                && SafeName.IsSafe(task.Controller)
            )
            {
                await take(message, cancellationToken);
                message = await bulletin.ReadAsync(
                    BulletinTopic.OfFleet(new AgentId(task.Controller), BulletinKind.Birth),
                    s_timeout,
                    cancellationToken
                );
            }

            if (message is not null)
            {
                await take(message, cancellationToken);
            }

            return true;
        }
        catch (ChannelException exception)
        {
            LogNotRead(source.Agent.ToString()!, exception.Message); // The topic always names an agent or a controller.
            return false;
        }
    }

    /// <summary>Deletes the task, the birth message and the state of a retired agent.</summary>
    public async Task ClearAsync(AgentId agent, CancellationToken cancellationToken)
    {
        try
        {
            foreach (var kind in new[] { BulletinKind.Task, BulletinKind.Birth, BulletinKind.State })
            {
                await bulletin.ClearAsync(BulletinTopic.OfFleet(agent, kind), cancellationToken);
            }
        }
        catch (ChannelException exception)
        {
            LogNotTakenDown(agent.Value, exception.Message);
        }
    }

    /// <summary>Deletes the other retained messages of a retired agent, except its configuration.</summary>
    /// <param name="clear">Deletes them; null if there are none.</param>
    public async Task ClearRestAsync(AgentId agent, Func<AgentId, CancellationToken, Task>? clear, CancellationToken cancellationToken)
    {
        try
        {
            await (clear?.Invoke(agent, cancellationToken) ?? Task.CompletedTask);
            LogRetired(agent.Value);
        }
        catch (ChannelException exception)
        {
            LogNotTakenDown(agent.Value, exception.Message);
        }
    }

    [LoggerMessage(LogLevel.Warning, "the retained messages of {Sender} could not be read: {Why}")]
    private partial void LogNotRead(string sender, string why);

    [LoggerMessage(LogLevel.Information, "gateway {Agent} is retired, its retained messages are deleted")]
    private partial void LogRetired(string agent);

    [LoggerMessage(LogLevel.Warning, "the retained messages of the retired gateway {Agent} could not be deleted: {Why}")]
    private partial void LogNotTakenDown(string agent, string why);
}
