using System.Text.Json;
using System.Text.Json.Serialization;
using FlameEdge.Diagnostics;
using FlameEdge.JobFile.Reading;

namespace FlameEdge.Mqtt;

/// <summary>The limits and features of a broker, to which connections adapt.</summary>
/// <remarks>For keys that the file omits, the broker is assumed to follow the MQTT standard.</remarks>
internal sealed record BrokerProfile
{
    // A profile is written by a tool and read whole. A larger file is rejected.
    private const int LongestBytes = 64 * 1024;

    /// <summary>Version of MQTT: <c>5</c>, <c>3.1.1</c>, or <c>auto</c> to detect it.</summary>
    public string Protocol
    {
        get;
        init => field = value ?? "auto";
    } = "auto"; // The generated reader passes null if a file lacks the key.

    /// <summary>Largest packet that the broker accepts, in bytes. By default the limit that the broker announces.</summary>
    public int? MaximumPacketBytes { get; init; }

    /// <summary>Messages that may wait for an acknowledgement at the same time. By default what the broker announces.</summary>
    public int? Window { get; init; }

    /// <summary>Packets that the broker keeps for a receiver before it drops some. By default it drops none.</summary>
    public int? QueuedPackets { get; init; }

    /// <summary>Bytes that the broker keeps for a receiver before it drops some. By default it drops none.</summary>
    public long? QueuedBytes { get; init; }

    /// <summary><c>true</c> if wildcard subscriptions bring no retained messages, as with RabbitMQ.</summary>
    public bool ExactRetained { get; init; }

    /// <summary><c>true</c> if a client can have only few subscriptions, as with NATS.</summary>
    public bool FewSubscriptions { get; init; }

    /// <summary>Reads a profile file.</summary>
    /// <exception cref="StateException">The file cannot be read or is no profile.</exception>
    public static BrokerProfile Read(string file)
    {
        try
        {
            if (
                new FileInfo(file).Length <= LongestBytes
                && JsonKeys.Read(JsonFile.ReadStrict(file), BrokerProfileJson.Default.BrokerProfile) is { } profile
                && profile
                    is {
                        Protocol: "auto" or "5" or "3.1.1",
                        MaximumPacketBytes: null or >= 1024,
                        Window: null or > 0,
                        QueuedPackets: null or > 0,
                        QueuedBytes: null or > 0
                    }
            )
            {
                return profile;
            }
        }
        catch (Exception exception) when (exception is JsonException or IOException or UnauthorizedAccessException)
        {
            throw new StateException(
                $"the broker profile {file} cannot be read: {exception.Message.TrimEnd('.')}; write one with 'flame-edge broker probe URL --out {file}'",
                exception
            );
        }

        throw new StateException($"{file} is not a broker profile; write one with 'flame-edge broker probe URL --out {file}'");
    }
}

/// <summary>Source-generated JSON for broker profiles. Unknown fields, such as a probe's other measurements, are ignored.</summary>
[JsonSourceGenerationOptions(
    GenerationMode = JsonSourceGenerationMode.Metadata,
    PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase,
    DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull,
    RespectNullableAnnotations = true,
    NumberHandling = JsonNumberHandling.AllowReadingFromString,
    WriteIndented = true
)]
[JsonSerializable(typeof(BrokerProfile))]
internal sealed partial class BrokerProfileJson : JsonSerializerContext;
