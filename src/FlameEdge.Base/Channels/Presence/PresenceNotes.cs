using System.Text.Json;
using System.Text.Json.Serialization;
using FlameEdge.Files;

namespace FlameEdge.Channels.Presence;

/// <summary>Whether an agent is connected.</summary>
/// <param name="Session">Random name of this run of the program.</param>
/// <param name="Connection">Number of the connection in this run, from 1.</param>
/// <param name="State"><c>online</c> or <c>lost</c>. The broker publishes <c>lost</c> if the connection breaks.</param>
internal sealed record AliveNote(string Session, int Connection, string State)
{
    /// <summary>The state of an agent that is up.</summary>
    public const string Online = "online";

    /// <summary>The state of an agent whose connection broke, or that closed.</summary>
    public const string Lost = "lost";

    /// <summary>Name of the run, for agents of <c>flame-edge run</c>; <c>site</c> at a sensors' broker. Other workers ignore it.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? Run { get; init; }

    /// <summary>The protocol number, for agents of <c>flame-edge run</c>. Others have it in their birth message.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public int Protocol { get; init; }

    /// <summary>True if this note still applies after <paramref name="known"/> has been read. Notes can arrive late or twice.</summary>
    public bool IsNewsAfter(AliveNote known)
    {
        if (Session != known.Session)
        {
            // The last will of a replaced run arrives late and does not apply to the current run.
            return State == Online;
        }

        // Once a connection is lost, no note of that connection makes it online again.
        return Connection > known.Connection || (Connection == known.Connection && (this == known || State != Online));
    }
}

/// <summary>A worker is present on a channel. It counts only while its agent is <c>online</c> with the same session.</summary>
/// <param name="Session">Session of its agent.</param>
/// <param name="Incarnation">Number of this run of the worker.</param>
/// <param name="Samples">Number of rows that it learns from.</param>
internal sealed record HereNote(string Session, long Incarnation, long Samples)
{
    /// <summary>The worker's <see cref="Diagnostics.Protocol.Number"/>. A worker with another number never counts as present.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public int Protocol { get; init; }

    /// <summary>The address at which its agent accepts connections from other agents.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public PeerAddress? Peer { get; init; }

    /// <summary>The worker's choice among several aggregators.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public ReplicaChoice? Replica { get; init; }

    /// <summary>
    /// The worker's part in the agreement on classes and columns: <c>open</c> (it asks), <c>settled</c> (it has nothing to ask) or
    /// <c>agrees</c> (it answers).
    /// </summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? Data { get; init; }

    /// <summary>The message id of a model that a receiver still lacks, although a later one was sent. Missing while all keep up.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public ulong? Overdue { get; init; }

    /// <summary>True while the worker cannot keep up. It has left its role's topic, and asks for each model that it is offered.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public bool? Fetches { get; init; }

    /// <summary>True if its agent is behind a bridge. It then gets its own copy of each model, and the last wills of its peers.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public bool? Bridged { get; init; }
}

/// <summary>Reads and writes presence notes as JSON.</summary>
[JsonSourceGenerationOptions(GenerationMode = JsonSourceGenerationMode.Metadata, PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase)]
[JsonSerializable(typeof(AliveNote))]
[JsonSerializable(typeof(HereNote))]
[JsonSerializable(typeof(HereMessage))]
[JsonSerializable(typeof(GivenUpdate))]
internal sealed partial class PresenceJson : JsonSerializerContext
{
    // A valid note has a few hundred bytes, so much longer input is rejected.
    private const int MaximumBytes = 2048;

    // The rows of a million workers must add up within 64 bits. No real worker has so many.
    private const long MaxSamples = 1L << 43;

    /// <summary>Parses an agent's connection status from <paramref name="json"/>. Returns null if it is invalid.</summary>
    public static AliveNote? ReadAlive(ReadOnlySpan<byte> json) => Read(json, Default.AliveNote) is { } note && IsValid(note) ? note : null;

    /// <summary>Parses a worker's presence note from <paramref name="json"/>. Returns null if it is invalid.</summary>
    public static HereNote? ReadHere(ReadOnlySpan<byte> json) => Checked(Read(json, Default.HereNote));

    /// <summary>Parses a worker's message to an agent from <paramref name="json"/>. Returns null if a part of it is invalid.</summary>
    public static HereMessage? ReadMessage(ReadOnlySpan<byte> json)
    {
        if (Read(json, Default.HereMessage) is not { Worker: not null } message || !IsValid(message.Alive))
        {
            return null;
        }

        var note = Checked(message.Note);
        var isWhole =
            (note is null) == (message.Note is null) && (message.Will is not { } will || (will.Agent is not null && IsValid(will.Alive)));
        return isWhole ? message with { Note = note } : null;
    }

    /// <summary>Parses the stored record of which aggregator received an update. Returns null if it is invalid.</summary>
    public static GivenUpdate? ReadGiven(ReadOnlySpan<byte> json) =>
        Read(json, Default.GivenUpdate) is { To: not null, Run: not null } given ? given : null;

    /// <summary>Serializes the record of which aggregator received an update.</summary>
    public static byte[] Write(GivenUpdate given) => JsonSerializer.SerializeToUtf8Bytes(given, Default.GivenUpdate);

    private static bool IsValid(AliveNote? note) => note is { Session: not null, State: not null, Connection: >= 0 };

    private static HereNote? Checked(HereNote? note) =>
        note is { Session: not null, Incarnation: > 0, Samples: >= 0 and <= MaxSamples }
            ? note with
            {
                Peer = note.Peer is { IsUsable: true } peer ? peer : null,
                Replica = note.Replica is { IsUsable: true } replica ? replica : null,
            }
            : null;

    private static T? Read<T>(ReadOnlySpan<byte> json, System.Text.Json.Serialization.Metadata.JsonTypeInfo<T> type)
        where T : class => json.Length <= MaximumBytes ? type.TryRead(json) : null;
}
