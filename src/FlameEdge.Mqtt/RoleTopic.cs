using FlameEdge.Diagnostics;
using FlameEdge.Waiting;

namespace FlameEdge.Mqtt;

/// <summary>A channel's subscriptions to the packets for its whole role. A worker that cannot keep up leaves them for a while.</summary>
/// <remarks>Not thread-safe: the channel's membership lock guards it.</remarks>
internal sealed class RoleTopic(MqttLink link, string[] filters, TaskGroup tasks)
{
    private Task _leaving = Task.CompletedTask;

    /// <summary>True while the channel does not hold the filters, although it has joined.</summary>
    public bool IsLeft { get; private set; }

    /// <summary>Unsubscribes. It does not wait, because the broker's answer comes behind the queued models.</summary>
    public void Leave()
    {
        if (!IsLeft)
        {
            IsLeft = true;
            _leaving = tasks.Start(token => link.UnsubscribeAsync(filters, token));
        }
    }

    /// <summary>Subscribes again, if it has left.</summary>
    /// <exception cref="ChannelException">The broker refuses it. The link tries again at its next connection.</exception>
    public async Task ReturnAsync(CancellationToken cancellationToken)
    {
        if (IsLeft)
        {
            await _leaving.WaitAsync(cancellationToken);
            IsLeft = false;
            await link.SubscribeOrRetryAsync(filters, cancellationToken);
        }
    }

    /// <summary>The filters that a worker holds from its start.</summary>
    public string[] Filters => filters;

    /// <summary>Returns the filters that it holds, and starts anew. The channel releases them.</summary>
    public string[] End()
    {
        var held = IsLeft ? [] : filters;
        IsLeft = false;
        return held;
    }
}
