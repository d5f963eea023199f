using System.Text.Json;
using FlameEdge.Channels.Presence;
using FlameEdge.Diagnostics;
using FlameEdge.Mqtt.Connecting;
using Microsoft.Extensions.Logging;

namespace FlameEdge.Mqtt.Sessions;

/// <summary>
/// Maintains this agent's retained heartbeat and its workers' records. It restores them if they are overwritten, except by a newer
/// run.
/// </summary>
/// <param name="topic">The topic of the heartbeat.</param>
/// <param name="session">A random name for this run of the process.</param>
/// <param name="options">The run, and whether it is a visit.</param>
/// <param name="name">Detects other clients with the agent's name.</param>
/// <param name="runs">Recognizes the heartbeats of other runs.</param>
/// <param name="originals">The retained messages that this agent has published.</param>
/// <param name="poster">Publishes the retained messages again.</param>
internal sealed partial class OwnPresence(
    string topic,
    string session,
    MqttOptions options,
    NameClaim name,
    RunSigns runs,
    RetainedOriginals originals,
    RetainedPoster poster,
    ILogger logger
)
{
    /// <summary>Called when the last will of an earlier connection has replaced the heartbeat.</summary>
    public Action? FoundOwnWill { get; set; }

    /// <summary>Builds the heartbeat of a connection.</summary>
    /// <param name="connection">The number of the connection in this run, from 1.</param>
    /// <param name="state">A state of <see cref="AliveNote"/>.</param>
    public AliveNote NoteOf(int connection, string state) =>
        new(session, connection, state) { Run = options.Run, Protocol = options.Run is null ? 0 : Protocol.Number };

    /// <summary>Returns <see cref="NoteOf"/> as JSON.</summary>
    public byte[] SignOf(int connection, string state) =>
        JsonSerializer.SerializeToUtf8Bytes(NoteOf(connection, state), PresenceJson.Default.AliveNote);

    /// <summary>Publishes all retained messages on a new connection, the heartbeat first.</summary>
    public Task AnnounceAsync(MqttConnection connection)
    {
        originals.Keep(topic, SignOf(connection.Number, AliveNote.Online));
        return poster.AnnounceAsync(connection, first: topic);
    }

    /// <summary>Handles a heartbeat under this agent's name. Returns true if this session sent it.</summary>
    /// <param name="found">The message.</param>
    /// <param name="sign">The parsed message; null if it cannot be read.</param>
    public bool FoundSign(byte[] found, AliveNote? sign)
    {
        if (sign is null || runs.MustAnswer(sign))
        {
            // The last will of the agent's previous start also counts as its own.
            var isOwn = sign?.Session == session || (sign is { State: AliveNote.Lost } && sign.Run == options.Run);
            poster.Correct(topic, found, isOwn);
            if (isOwn && sign is { State: AliveNote.Lost })
            {
                FoundOwnWill?.Invoke();
            }
        }

        if (sign is { State: AliveNote.Online } && sign.Session != session && sign.Run == options.Run)
        {
            name.SawOther();
        }

        return sign?.Session == session;
    }

    /// <summary>Handles the record of one of this agent's workers.</summary>
    public void FoundNote(string where, byte[] found)
    {
        if (
            originals.Find(where) is { } ours
            && PresenceJson.ReadHere(found) is { } other
            && PresenceJson.ReadHere(ours) is { } own
            && other.Incarnation > own.Incarnation
        )
        {
            // A newer run of the worker published this note, so it must not be overwritten.
            LogFenced(where);
            return;
        }

        poster.Correct(where, found);
    }

    /// <summary>Publishes that this agent has left. After a short visit, it also deletes the retained heartbeat.</summary>
    public async Task PublishLeaveAsync(MqttLink control, TimeProvider time)
    {
        if (originals.Find(topic) is not { } sign || PresenceJson.ReadAlive(sign) is not { } last)
        {
            return;
        }

        using var bound = new CancellationTokenSource(options.ConnectTimeout, time);
        originals.Drop(topic);
        try
        {
            await control.PublishAsync(topic, SignOf(last.Connection, AliveNote.Lost), retain: true, bound.Token);
            if (options.IsVisit)
            {
                // The present subscribers have received the message, so it need not stay retained.
                await control.PublishAsync(topic, ReadOnlyMemory<byte>.Empty, retain: true, bound.Token);
            }
        }
        catch (Exception exception) when (exception is ChannelException || ConnectionTrouble.Is(exception))
        {
            // The broker is unreachable. The last will reports the end instead.
        }
    }

    [LoggerMessage(
        Level = LogLevel.Error,
        Message = "A newer run of the worker is announced on {Topic}: this run has been replaced. Stop it."
    )]
    private partial void LogFenced(string topic);
}
