using System.Text;
using System.Text.Json;
using System.Text.Json.Serialization;

namespace FlameEdge.Mqtt.Probing;

/// <summary>The results of <c>flame-edge broker probe</c>. Their JSON file can be used as a broker profile.</summary>
internal sealed record BrokerFindings
{
    /// <summary>Version of MQTT that the broker uses: <c>5</c> or <c>3.1.1</c>.</summary>
    public required string Protocol { get; init; }

    /// <summary>Largest packet that the broker accepts, in bytes. Missing if it refused none.</summary>
    public int? MaximumPacketBytes { get; init; }

    /// <summary>Largest packet that arrived, in bytes, up to 16 MiB.</summary>
    public required int LargestPacketBytes { get; init; }

    /// <summary>Messages that may wait for an acknowledgement at the same time, as the broker announces it.</summary>
    public int? Window { get; init; }

    /// <summary><c>true</c> if wildcard subscriptions bring no retained messages.</summary>
    public bool ExactRetained { get; init; }

    /// <summary><c>true</c> if a client can have only few subscriptions.</summary>
    public bool FewSubscriptions { get; init; }

    /// <summary>Number of subscriptions that the broker accepted, at most the number that the probe tried.</summary>
    public required int Subscriptions { get; init; }

    /// <summary>Quality of service that the broker gives to a subscriber that asks for 2.</summary>
    public required int GrantedQos { get; init; }

    /// <summary><c>true</c> if a subscription to a topic brings its retained message.</summary>
    public required bool RetainedByTopic { get; init; }

    /// <summary><c>true</c> if a wildcard subscription brings retained messages.</summary>
    public required bool RetainedByWildcard { get; init; }

    /// <summary><c>true</c> if a client that reconnects and subscribes again receives retained messages again.</summary>
    public required bool RetainedAfterReconnect { get; init; }

    /// <summary><c>true</c> if the broker deletes a retained message after its expiry interval.</summary>
    public required bool ExpiresMessages { get; init; }

    /// <summary><c>true</c> if a client that reconnects receives the messages that were sent while it was offline.</summary>
    public required bool ResumesSessions { get; init; }

    /// <summary><c>true</c> if the broker publishes a client's last will when its connection breaks.</summary>
    public required bool SpeaksWills { get; init; }

    /// <summary><c>true</c> if the broker delays a last will by the time that the client requests.</summary>
    public required bool DelaysWills { get; init; }

    /// <summary><c>true</c> if each member of a shared subscription receives a part of the messages.</summary>
    public required bool SharesSubscriptions { get; init; }

    /// <summary><c>true</c> if messages arrive on the longest topics of FlameEdge: 8 levels, 256 bytes.</summary>
    public bool CarriesLongTopics { get; init; }

    /// <summary><c>true</c> if a topic with a dot, as Sparkplug has, arrives unchanged.</summary>
    public bool CarriesDots { get; init; }

    /// <summary>The needs of FlameEdge that the broker does not meet, one sentence each; empty if it meets all.</summary>
    [JsonIgnore]
    public IReadOnlyList<string> UnmetNeeds => [.. ClusterFaults, .. BrokerNeeds.UnmetBy(this)];

    /// <summary>The faults found between the addresses of a cluster.</summary>
    internal IReadOnlyList<string> ClusterFaults { get; init; } = [];

    /// <summary>Median round-trip time of a small message, in milliseconds.</summary>
    public required double RoundTripMilliseconds { get; init; }

    /// <summary>Speed to one receiver in packets of 256 KiB, in MB a second.</summary>
    public required double MegabytesPerSecond { get; init; }

    /// <summary>Returns the findings as the JSON of a profile file.</summary>
    public string ToJson() =>
        Encoding.UTF8.GetString(JsonSerializer.SerializeToUtf8Bytes(this, FindingsJson.Default.BrokerFindings)) + "\n";
}

/// <summary>JSON of findings, generated ahead of time.</summary>
[JsonSourceGenerationOptions(
    GenerationMode = JsonSourceGenerationMode.Metadata,
    PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase,
    DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull,
    WriteIndented = true
)]
[JsonSerializable(typeof(BrokerFindings))]
internal sealed partial class FindingsJson : JsonSerializerContext;
