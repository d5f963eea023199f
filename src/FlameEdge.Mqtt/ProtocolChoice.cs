using MQTTnet.Adapter;
using MQTTnet.Exceptions;
using MQTTnet.Formatter;

namespace FlameEdge.Mqtt;

/// <summary>Chooses the MQTT version for a broker. All connections with the same options share the choice.</summary>
internal sealed class ProtocolChoice
{
    // A connection may also end without an answer for other reasons, so one such failure proves nothing about the version.
    private const int DoubtsThatProve = 2;

    private int _doubts;
    private volatile bool _hasTakenNew;

    /// <summary>The version to try first.</summary>
    public MqttProtocolVersion First(string wanted) =>
        wanted == "3.1.1" || (wanted == "auto" && Volatile.Read(ref _doubts) >= DoubtsThatProve)
            ? MqttProtocolVersion.V311
            : MqttProtocolVersion.V500;

    /// <summary>
    /// True if the MQTT version may have caused the failure. Brokers of 3.1.1 either report that (NATS) or just disconnect (RabbitMQ).
    /// </summary>
    public static bool MayBeOfVersion(Exception failure, string wanted, MqttProtocolVersion tried) =>
        wanted == "auto"
        && tried == MqttProtocolVersion.V500
        && failure
            is MqttRefusedException { IsOfVersion: true }
                or CredentialsException { IsCertain: false }
                or MqttConnectingFailedException { InnerException: MqttCommunicationException and not MqttCommunicationTimedOutException };

    /// <summary>Records that the broker accepted MQTT 5.</summary>
    public void TookNew()
    {
        _hasTakenNew = true;
        Volatile.Write(ref _doubts, 0);
    }

    /// <summary>Records that the broker accepted MQTT 3.1.1 after MQTT 5 ended with this failure.</summary>
    public void TookOldAfter(Exception failure)
    {
        if (failure is MqttRefusedException)
        {
            Volatile.Write(ref _doubts, DoubtsThatProve);
        }
        else if (!_hasTakenNew)
        {
            // A broker that has accepted MQTT 5 hangs up only because it restarts, and that hits both connections of an agent.
            Interlocked.Increment(ref _doubts);
        }
    }
}
