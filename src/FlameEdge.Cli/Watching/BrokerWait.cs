using FlameEdge.Diagnostics;
using FlameEdge.Mqtt;
using FlameEdge.Waiting;
using Polly;

namespace FlameEdge.Cli.Watching;

/// <summary>Repeats the first steps of <c>watch --wait</c> while the broker is missing.</summary>
internal static class BrokerWait
{
    /// <summary>True if the broker may come later. A refusal, a wrong option and a wrong file do not pass by themselves.</summary>
    public static bool IsMissing(ChannelException error) =>
        error
            is {
                Fault: ChannelFault.BrokerUnreachable,
                InnerException: not (null or CredentialsException or MqttRefusedException { IsTemporary: false })
            };

    public static ResiliencePipeline Of(WatchScreen screen, WatchStatus status, TimeProvider time) =>
        new ResiliencePipelineBuilder { TimeProvider = time }
            .AddCancellableRetry(
                new()
                {
                    ShouldHandle = new PredicateBuilder().Handle<ChannelException>(IsMissing),
                    MaxRetryAttempts = int.MaxValue,
                    BackoffType = DelayBackoffType.Exponential,
                    Delay = TimeSpan.FromSeconds(1),
                    MaxDelay = TimeSpan.FromSeconds(30),
                    OnRetry = retry =>
                    {
                        var line = $"waiting for the broker: {retry.Outcome.Exception?.Message}";
                        status.Status(line);
                        if (retry.AttemptNumber == 0)
                        {
                            screen.Warn(line);
                        }

                        return default;
                    },
                }
            )
            .Build();
}
