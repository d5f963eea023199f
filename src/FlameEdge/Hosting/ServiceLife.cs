using FlameEdge.Mqtt;

namespace FlameEdge.Hosting;

/// <summary>The health of an agent or a controller from its registration until after its end. Thread-safe.</summary>
/// <param name="unnamed">What the service is called until it has read its name, such as <c>an agent</c>.</param>
internal sealed class ServiceLife(string unnamed) : IHealthSource
{
    private readonly TaskCompletionSource _started = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly TaskCompletionSource<Exception?> _ended = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private volatile string _name = unnamed;
    private volatile HostedServiceStatus? _running;
    private volatile string? _end;

    /// <inheritdoc/>
    public string? WhyNotReady => _end ?? (_running is { } running ? running.WhyNotReady : $"{_name}: has not started");

    /// <inheritdoc/>
    public string? WhyNotLive => _end ?? _running?.WhyNotLive;

    /// <summary>Completes when the service begins to run.</summary>
    public Task Started => _started.Task;

    /// <summary>Completes at the service's end, with its failure, or with null if it was stopped.</summary>
    public Task<Exception?> Ended => _ended.Task;

    /// <summary>Records the start, and returns the receiver of the service's reports.</summary>
    /// <param name="mqtt">The options whose timeouts apply.</param>
    public HostedServiceStatus Start(string name, string broker, MqttOptions mqtt, TimeProvider time)
    {
        // A broker that listens and does not answer gets half a start timeout more.
        var status = new HostedServiceStatus(name, time)
        {
            Broker = broker,
            LongestAttempt = (2 * mqtt.StartTimeout) + mqtt.ReconnectAtMost,
        };
        _name = name;
        _running = status;
        _started.TrySetResult();
        return status;
    }

    /// <summary>Records the end. Only the first call counts.</summary>
    /// <param name="failure">The cause; null if the service was stopped.</param>
    public void End(Exception? failure)
    {
        _end ??= failure is null ? $"{_name}: has stopped" : $"{_name}: has failed: {failure.Message}";
        _ended.TrySetResult(failure);
    }
}
