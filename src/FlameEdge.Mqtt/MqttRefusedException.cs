namespace FlameEdge.Mqtt;

/// <summary>The broker answered and refused.</summary>
/// <param name="message">What it refused.</param>
internal sealed class MqttRefusedException(string message) : Exception(message)
{
    /// <summary>True where it does not accept the version of MQTT.</summary>
    public bool IsOfVersion { get; init; }

    /// <summary>True where the same may be accepted later: the broker is busy, or a quota is used up for now.</summary>
    public bool IsTemporary { get; init; }

    /// <summary>True if the message is larger than the broker accepts.</summary>
    public bool IsTooLarge { get; init; }

    /// <summary>True if the broker gave no reason, so that missing rights are possible too.</summary>
    public bool HasNoReason { get; init; }

    /// <summary>What a person can do about a refused request.</summary>
    public string Remedy =>
        IsTooLarge ? "raise the broker's limit for the size of a message"
        : HasNoReason ? "check its access rights, and the broker's log"
        : IsTemporary ? "check the broker's log and its quotas, and try again"
        : "check its access rights";

    /// <summary>True where the broker refused the same before and was not asked again.</summary>
    public bool IsKnown { get; init; }
}
