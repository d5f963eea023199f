namespace FlameEdge.Mqtt;

/// <summary>The broker has refused a connection, a subscription or a message.</summary>
/// <param name="message">Describes the refused request.</param>
internal sealed class MqttRefusedException(string message) : Exception(message)
{
    /// <summary>True if the broker does not accept the MQTT version.</summary>
    public bool IsOfVersion { get; init; }

    /// <summary>True if a later attempt may succeed, because the broker is busy or a quota is used up.</summary>
    public bool IsTemporary { get; init; }

    /// <summary>True if the message is larger than the broker accepts.</summary>
    public bool IsTooLarge { get; init; }

    /// <summary>True if the broker gave no reason, so that missing rights are possible too.</summary>
    public bool HasNoReason { get; init; }

    /// <summary>True if the refused filter has a dot.</summary>
    public bool HasDot { get; init; }

    /// <summary>True if the broker keeps no retained messages.</summary>
    public bool LacksRetain { get; init; }

    /// <summary>What a person can do about a refused request.</summary>
    public string Remedy =>
        LacksRetain ? "FlameEdge needs retained messages: allow them, or use a local broker with a bridge to this one"
        : IsTooLarge ? "raise the broker's limit for the size of a message"
        : HasNoReason && HasDot ? "check its access rights; NATS needs 2.10 for a dot"
        : HasNoReason ? "check its access rights, and the broker's log"
        : IsTemporary ? "check the broker's log and its quotas, and try again"
        : "check its access rights";

    /// <summary>True if the request was not sent, because the broker refused the same one before.</summary>
    public bool IsKnown { get; init; }
}
