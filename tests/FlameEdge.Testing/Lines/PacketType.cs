namespace FlameEdge.Testing.Lines;

/// <summary>Packets of a broker that tests change; the numbers are those of the MQTT standard.</summary>
public enum PacketType
{
    /// <summary>Answers a connect.</summary>
    ConnAck = 2,

    /// <summary>Carries a message.</summary>
    Publish = 3,

    /// <summary>Acknowledges a message.</summary>
    PubAck = 4,

    /// <summary>Answers a subscription.</summary>
    SubAck = 9,

    /// <summary>Confirms the end of a subscription.</summary>
    UnsubAck = 11,

    /// <summary>Answers a sign of life.</summary>
    PingResp = 13,
}
