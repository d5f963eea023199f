using System.Text.Json;
using System.Text.Json.Serialization;
using FlameEdge.Files;
using FlameEdge.Telemetry;

namespace FlameEdge.Collaborative.Roles;

/// <summary>A step of a site or a directory in a Canoe job.</summary>
public sealed record CanoeEvent
{
    /// <summary>What happened, see below.</summary>
    public required string Event { get; init; }

    /// <summary>The worker that reports it.</summary>
    public required string Site { get; init; }

    /// <summary>Number of batches since the warm-up; below 0 during it.</summary>
    public required long Batch { get; init; }

    /// <summary>Number of the request.</summary>
    public uint? Request { get; init; }

    /// <summary>The other worker: the one that was asked, that sent a packet, or whose part was judged.</summary>
    public string? Peer { get; init; }

    /// <summary>The agent of <see cref="Site"/>, in a live job.</summary>
    public string? Agent { get; init; }

    /// <summary>The agent of <see cref="Peer"/>, in a live job.</summary>
    public string? PeerAgent { get; init; }

    /// <summary>Names of classes.</summary>
    public IReadOnlyList<string>? Classes { get; init; }

    /// <summary>What a live site knows of each class.</summary>
    public IReadOnlyList<SiteClass>? Known { get; init; }

    /// <summary><c>true</c> if the event is about a whole model.</summary>
    public bool? WholeModel { get; init; }

    /// <summary><c>true</c> if it is about specialists that see values relative to each device's usual windows.</summary>
    public bool? Relative { get; init; }

    /// <summary><c>true</c> if it is about classes that a site borrows after its last batch, without enough rows to test them.</summary>
    public bool? Ahead { get; init; }

    /// <summary>Sites that can help, the best first.</summary>
    public IReadOnlyList<Offer>? Helpers { get; init; }

    /// <summary>Size of the packet; 0 if the site cannot help.</summary>
    public int? Bytes { get; init; }

    /// <summary>Hash of the packet: 16 hexadecimal digits.</summary>
    public string? Content { get; init; }

    /// <summary>
    /// Hash of the model that the part was extracted from: 16 hexadecimal digits. Use it in the job key <c>canoe.revoked</c>.
    /// </summary>
    public string? Source { get; init; }

    /// <summary><c>true</c> if the site uses the part, <c>false</c> if it has refused or removed it.</summary>
    public bool? Accepted { get; init; }

    /// <summary>
    /// The reason for a refusal. For <c>waiting</c>, what the site lacks. For a <c>request</c>, <c>MoreRows</c> if it has a specialist and
    /// wants a better one.
    /// </summary>
    public string? Reason { get; init; }

    /// <summary>Number of messages of this worker that were refused so far.</summary>
    public long? Count { get; init; }

    /// <summary>The part's recent gain in log-likelihood, in nats.</summary>
    public double? Gain { get; init; }

    /// <summary>Mean recall over the present classes, from 0 to 1.</summary>
    public double? Accuracy { get; init; }

    /// <summary>Mean absolute error, in units of the job's <c>canoe.value.deviation</c>, for a site that predicts a number.</summary>
    public double? Error { get; init; }

    /// <summary>The event as JSON.</summary>
    public byte[] ToJson() => JsonSerializer.SerializeToUtf8Bytes(this, CanoeJson.Default.CanoeEvent);

    /// <summary>Reads an event. Returns null if the bytes are not an event.</summary>
    public static CanoeEvent? Read(ReadOnlySpan<byte> json) => CanoeJson.Default.CanoeEvent.TryRead(json);
}

/// <summary>A site that can help.</summary>
/// <param name="Site">The worker.</param>
/// <param name="Score">Its rank, from 0 to 1.</param>
/// <param name="Classes">Classes that it can help with.</param>
public sealed record Offer(string Site, double Score, IReadOnlyList<string> Classes);

[JsonSourceGenerationOptions(
    GenerationMode = JsonSourceGenerationMode.Metadata,
    PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase,
    DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull
)]
[JsonSerializable(typeof(CanoeEvent))]
internal sealed partial class CanoeJson : JsonSerializerContext;
