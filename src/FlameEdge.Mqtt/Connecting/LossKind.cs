namespace FlameEdge.Mqtt.Connecting;

/// <summary>How a connection to the broker ended; it decides how soon the next one is tried.</summary>
internal enum LossKind
{
    /// <summary>The network failed. Other clients of the broker are not affected.</summary>
    Line,

    /// <summary>The broker ended the connection, perhaps for all clients at once.</summary>
    Broker,

    /// <summary>Another client has connected with the same client id.</summary>
    NameTaken,
}
