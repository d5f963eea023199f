using System.Text.Json;
using System.Text.Json.Serialization;

namespace FlameEdge.Channels.Presence;

/// <summary>Whether an agent is connected.</summary>
/// <param name="Session">Random name of this run of the program.</param>
/// <param name="Connection">Number of the connection in this run, from 1.</param>
/// <param name="State"><c>online</c> or <c>lost</c>. The broker posts <c>lost</c> if the connection breaks.</param>
public sealed record AliveNote(string Session, int Connection, string State)
{
    /// <summary>The state of an agent that is up.</summary>
    public const string Online = "online";

    /// <summary>The state of an agent whose connection broke, or that closed.</summary>
    public const string Lost = "lost";

    /// <summary>Name of the run, for agents of <c>flame-edge run</c>. Others ignore the message.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? Run { get; init; }

    /// <summary>True where this note still says something once <paramref name="known"/> has been read; notes may come late and repeat.</summary>
    public bool IsNewsAfter(AliveNote known)
    {
        if (Session != known.Session)
        {
            // The will of a run that has been replaced comes late and says nothing about the present one.
            return State == Online;
        }

        // What a connection was lost with is its last word.
        return Connection > known.Connection || (Connection == known.Connection && (this == known || State != Online));
    }
}

/// <summary>A worker is present on a channel. It counts only while its agent is <c>online</c> with the same session.</summary>
/// <param name="Session">Session of its agent.</param>
/// <param name="Incarnation">Number of this run of the worker.</param>
/// <param name="Samples">Number of rows that it learns from.</param>
public sealed record HereNote(string Session, long Incarnation, long Samples)
{
    /// <summary>Where its agent accepts connections of other agents.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public PeerAddress? Peer { get; init; }

    /// <summary>Which of several aggregators it works with.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public ReplicaChoice? Replica { get; init; }

    /// <summary>Part in the comparison of classes and columns: <c>open</c> (it asks), <c>settled</c> (it has nothing to ask) or <c>agrees</c> (it answers).</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? Data { get; init; }
}

/// <summary>Notes as JSON.</summary>
[JsonSourceGenerationOptions(GenerationMode = JsonSourceGenerationMode.Metadata, PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase)]
[JsonSerializable(typeof(AliveNote))]
[JsonSerializable(typeof(HereNote))]
[JsonSerializable(typeof(GivenUpdate))]
public sealed partial class PresenceJson : JsonSerializerContext
{
    // A note is a few dozen bytes; what is longer is not one.
    private const int MaximumBytes = 1024;

    // Rows of a million workers are added up in 64 bits. No device has so many.
    private const long MostSamples = 1L << 43;

    /// <summary>The note in <paramref name="json"/>; null where it is none.</summary>
    public static AliveNote? ReadAlive(ReadOnlySpan<byte> json) =>
        Read(json, Default.AliveNote) is { Session: not null, State: not null, Connection: >= 0 } note ? note : null;

    /// <summary>The note in <paramref name="json"/>; null where it is none.</summary>
    public static HereNote? ReadHere(ReadOnlySpan<byte> json) =>
        Read(json, Default.HereNote) is { Session: not null, Incarnation: > 0, Samples: >= 0 and <= MostSamples } note
            ? note with
            {
                Peer = note.Peer is { IsUsable: true } peer ? peer : null,
                Replica = note.Replica is { IsUsable: true } replica ? replica : null,
            }
            : null;

    /// <summary>Whom an update was given to, as it was written down; null where it is none.</summary>
    public static GivenUpdate? ReadGiven(ReadOnlySpan<byte> json) =>
        Read(json, Default.GivenUpdate) is { To: not null, Run: not null } given ? given : null;

    /// <summary>Whom an update was given to, to be written down.</summary>
    public static byte[] Write(GivenUpdate given) => JsonSerializer.SerializeToUtf8Bytes(given, Default.GivenUpdate);

    private static T? Read<T>(ReadOnlySpan<byte> json, System.Text.Json.Serialization.Metadata.JsonTypeInfo<T> type)
        where T : class
    {
        try
        {
            return json.Length is > 0 and <= MaximumBytes ? JsonSerializer.Deserialize(json, type) : null;
        }
        catch (JsonException)
        {
            return null;
        }
    }
}
