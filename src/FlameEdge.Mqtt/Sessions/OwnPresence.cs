using System.Text.Json;
using FlameEdge.Channels.Presence;
using FlameEdge.Diagnostics;
using FlameEdge.Mqtt.Connecting;
using Microsoft.Extensions.Logging;

namespace FlameEdge.Mqtt.Sessions;

/// <summary>What the broker shows of this agent: its life sign and the notes of its workers. Other values in their places are corrected, unless a newer run has posted them.</summary>
/// <param name="topic">The topic of the life sign.</param>
/// <param name="session">A random name for this run of the process.</param>
/// <param name="options">The run, and whether it is a visit.</param>
/// <param name="name">Who else uses the agent's name.</param>
/// <param name="runs">Life signs of other runs.</param>
/// <param name="book">What should stand at the broker.</param>
/// <param name="poster">Posts it again.</param>
/// <param name="logger">Where a newer run is logged.</param>
internal sealed partial class OwnPresence(
    string topic,
    string session,
    MqttOptions options,
    NameClaim name,
    RunSigns runs,
    RetainedOriginals book,
    RetainedPoster poster,
    ILogger logger
)
{
    /// <summary>Called when the last will of an earlier connection has come in the place of the life sign.</summary>
    public Action? FoundOwnWill { get; set; }

    /// <summary>The life sign as a connection posts it.</summary>
    /// <param name="connection">Counts the connections of this run from 1.</param>
    /// <param name="state">A state of <see cref="AliveNote"/>.</param>
    public byte[] SignOf(int connection, string state) =>
        JsonSerializer.SerializeToUtf8Bytes(
            new AliveNote(session, connection, state) { Run = options.Run },
            PresenceJson.Default.AliveNote
        );

    /// <summary>Posts everything that is retained on a new connection, the life sign first.</summary>
    public Task AnnounceAsync(MqttConnection connection)
    {
        book.Keep(topic, SignOf(connection.Number, AliveNote.Online));
        return poster.AnnounceAsync(connection, first: topic);
    }

    /// <summary>A life sign stands under this agent's name; true where it is ours.</summary>
    /// <param name="found">The message.</param>
    /// <param name="sign">What it says; null where it cannot be read.</param>
    public bool FoundSign(byte[] found, AliveNote? sign)
    {
        if (sign is null || runs.MustAnswer(sign))
        {
            // The broker also keeps the last will of the agent's former start for it.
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

    /// <summary>A note stands in the place of one of our workers' notes.</summary>
    public void FoundNote(string where, byte[] found)
    {
        if (
            book.Find(where) is { } ours
            && PresenceJson.ReadHere(found) is { } other
            && PresenceJson.ReadHere(ours) is { } own
            && other.Incarnation > own.Incarnation
        )
        {
            // A newer run of the worker stands there: this one must not push it aside.
            LogFenced(where);
            return;
        }

        poster.Correct(where, found);
    }

    /// <summary>A worker of another agent has posted its note.</summary>
    public void MetOther()
    {
        if (runs.IsCovered)
        {
            // A worker that has just arrived found another run's life sign in the place of ours.
            poster.Repeat(topic);
        }
    }

    /// <summary>Posts that this agent has left; after a visit nothing stays at the broker.</summary>
    public async Task SayGoodByeAsync(MqttLink control, TimeProvider time)
    {
        if (book.Find(topic) is not { } sign || PresenceJson.ReadAlive(sign) is not { } last)
        {
            return;
        }

        using var bound = new CancellationTokenSource(options.ConnectTimeout, time);
        book.Drop(topic);
        try
        {
            await control.PublishAsync(topic, SignOf(last.Connection, AliveNote.Lost), retain: true, bound.Token);
            if (options.IsVisit)
            {
                // Who listens has heard it.
                await control.PublishAsync(topic, ReadOnlyMemory<byte>.Empty, retain: true, bound.Token);
            }
        }
        catch (Exception exception) when (exception is ChannelException || ConnectionTrouble.Is(exception))
        {
            // Without a broker there is nobody to say it to; the will speaks for us.
        }
    }

    [LoggerMessage(
        Level = LogLevel.Error,
        Message = "A newer run of the worker is announced on {Topic}: this run has been replaced. Stop it."
    )]
    private partial void LogFenced(string topic);
}
