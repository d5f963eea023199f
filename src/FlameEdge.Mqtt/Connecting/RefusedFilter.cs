using MQTTnet;

namespace FlameEdge.Mqtt.Connecting;

/// <summary>A subscription that the broker refused.</summary>
/// <param name="Filter">Its topic filter.</param>
/// <param name="Code">The broker's reason. MQTT 3.1.1 has one code for all reasons.</param>
internal sealed record RefusedFilter(string Filter, MqttClientSubscribeResultCode Code)
{
    /// <summary>True if the broker may accept it later. A cluster refuses subscriptions while one of its nodes is away.</summary>
    public bool IsTemporary =>
        Code
            is not (
                MqttClientSubscribeResultCode.NotAuthorized
                or MqttClientSubscribeResultCode.TopicFilterInvalid
                or MqttClientSubscribeResultCode.SharedSubscriptionsNotSupported
                or MqttClientSubscribeResultCode.WildcardSubscriptionsNotSupported
            );

    /// <summary>The refusal as an error, with its remedy.</summary>
    public MqttRefusedException ToException() =>
        new($"a subscription to {Filter} ({Code})")
        {
            IsTemporary = IsTemporary,
            HasDot = Filter.Contains('.', StringComparison.Ordinal),
            HasNoReason = Code == MqttClientSubscribeResultCode.UnspecifiedError,
        };
}
