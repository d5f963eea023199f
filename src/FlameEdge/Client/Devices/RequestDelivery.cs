using System.Security.Cryptography;
using System.Text;
using FlameEdge.Channels;
using FlameEdge.Diagnostics;
using FlameEdge.Live;
using FlameEdge.Live.Running;
using FlameEdge.Waiting;

namespace FlameEdge.Client.Devices;

/// <summary>Sends an answer or a command to a device's agent.</summary>
/// <remarks>
/// A cluster stores nothing for an offline agent, and a request must not run twice. In a cluster, the request is therefore sent once,
/// between two pings. The agent handles all three in order, so its second reply shows that the request has arrived.
/// </remarks>
internal sealed class RequestDelivery(ILiveBoard live, TimeProvider time)
{
    /// <summary>How long to wait for an agent that is reconnecting to another node.</summary>
    public static readonly TimeSpan ReconnectTimeout = TimeSpan.FromSeconds(10);

    /// <summary>How long to wait for the reply after the request.</summary>
    public static readonly TimeSpan ReplyTime = TimeSpan.FromSeconds(4);

    private const int MarkBytes = 6;
    private static readonly TimeSpan s_pingAgain = TimeSpan.FromSeconds(1);

    /// <summary>Sends the request. In a cluster, also waits until the agent has received it.</summary>
    /// <param name="topic">The device's topic for answers or commands.</param>
    /// <param name="state">The device's last state, which shows whether its agent uses a cluster.</param>
    /// <param name="text">The request.</param>
    /// <exception cref="ChannelException">The broker refuses the request, or the request did not arrive.</exception>
    public async Task SendAsync(LiveTopic topic, LiveState? state, string text, CancellationToken cancellationToken)
    {
        Task PostAsync(CancellationToken token) => live.PostAsync(topic, Encoding.UTF8.GetBytes(text), token);

        if (state?.Cluster is not true)
        {
            await PostAsync(cancellationToken).ConfigureAwait(false);
            return;
        }

        await CallerThread.LeaveAsync();
        var before = NewMark();
        var after = NewMark();
        var isThere = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        var hasArrived = false;
        using var deadline = new Deadline(ReconnectTimeout, time, cancellationToken);
        try
        {
            await TaskGroup.RunAsync(deadline.Token, ListenAsync, AskAsync).ConfigureAwait(false);
        }
        catch (OperationCanceledException) when (deadline.IsOver)
        {
            // The code below reports the timeout.
        }

        cancellationToken.ThrowIfCancellationRequested();
        if (!hasArrived)
        {
            throw Missed(topic, wasSent: isThere.Task.IsCompleted);
        }

        async Task ListenAsync(CancellationToken token)
        {
            await foreach (var pong in live.WatchAsync(topic.Agent, [LiveKind.Pong], token).ConfigureAwait(false))
            {
                var mark = Encoding.UTF8.GetString(pong.Payload.Span);
                if (mark == after)
                {
                    hasArrived = true;
                    return;
                }

                if (mark == before && !isThere.Task.IsCompleted)
                {
                    deadline.Restart(ReplyTime);
                    isThere.SetResult();
                }
            }
        }

        async Task AskAsync(CancellationToken token)
        {
            while (!isThere.Task.IsCompleted)
            {
                await PingAsync(topic, before, token).ConfigureAwait(false);
                await Deadline.TryAsync(s_pingAgain, time, isThere.Task.WaitAsync, token).ConfigureAwait(false);
            }

            await PostAsync(token).ConfigureAwait(false);
            await PingAsync(topic, after, token).ConfigureAwait(false);
            await Task.Delay(Timeout.InfiniteTimeSpan, time, token).ConfigureAwait(false);
        }
    }

    private static string NewMark() => Convert.ToHexStringLower(RandomNumberGenerator.GetBytes(MarkBytes));

    private static ChannelException Missed(LiveTopic topic, bool wasSent)
    {
        var what = topic.Kind == LiveKind.Answer ? "answer" : "command";
        var message = wasSent
            ? $"The {what} may not have arrived: agent '{topic.Agent}' has not confirmed it. Look at the device before you send it again"
            : $"The {what} did not arrive: agent '{topic.Agent}' is away, and a cluster keeps nothing for it. Send it again later";
        return new(message) { Fault = ChannelFault.TimedOut };
    }

    private Task PingAsync(LiveTopic topic, string mark, CancellationToken cancellationToken) =>
        live.PostAsync(topic with { Kind = LiveKind.Command }, Encoding.UTF8.GetBytes($"{RequestListener.Ping}{mark}"), cancellationToken);
}
