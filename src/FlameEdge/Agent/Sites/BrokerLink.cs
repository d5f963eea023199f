using System.Text;
using FlameEdge.Channels;
using FlameEdge.Diagnostics;
using FlameEdge.Live.Running;
using FlameEdge.Waiting;

namespace FlameEdge.Agent.Sites;

/// <summary>Finds out whether commands pass between the two brokers, because they are the same or bridged.</summary>
internal sealed class BrokerLink(ILiveBoard fleet, ILiveBoard site, TimeProvider time)
{
    private const string Start = $"{RequestListener.Ping}site-";

    // A person's command waits this long if the brokers are separate.
    private static readonly TimeSpan s_longestWait = TimeSpan.FromSeconds(2);

    // The commands for many devices must not cost a test each.
    private static readonly TimeSpan s_validFor = TimeSpan.FromSeconds(10);
    private static readonly byte[] s_start = Encoding.UTF8.GetBytes(Start);

    private volatile Test? _test;
    private long _testedAt;

    /// <summary>A ping of the agent to itself.</summary>
    public static byte[] Ping(string mark) => Encoding.UTF8.GetBytes($"{Start}{mark}");

    /// <summary>Returns true if a request is a ping of the agent to itself. Thread-safe.</summary>
    public bool TryTake(LiveMessage request)
    {
        if (_test is { } test && request.Payload.Span.SequenceEqual(request.Site is null ? test.AtSite : test.AtFleet))
        {
            test.Crossed.TrySetResult();
        }

        return request.Topic.Kind == LiveKind.Command && request.Payload.Span.StartsWith(s_start);
    }

    /// <summary>Sends a ping at each broker, and returns true if one arrives from the other. Only one call may run at a time.</summary>
    /// <param name="topic">The topic of a request. A bridge may carry only some devices.</param>
    public async Task<bool> ExistsAsync(LiveTopic topic, CancellationToken cancellationToken)
    {
        if (_test is not { } test || time.GetElapsedTime(_testedAt) >= s_validFor)
        {
            test = new(Ping($"{Guid.NewGuid():N}"), Ping($"{Guid.NewGuid():N}"));
            _test = test;
            await TryPostAsync(site, test.AtSite);
            await TryPostAsync(fleet, test.AtFleet);
            await Deadline.TryAsync(s_longestWait, time, test.Crossed.Task.WaitAsync, cancellationToken);
            _testedAt = time.GetTimestamp();
        }

        return test.Crossed.Task.IsCompleted;

        async Task TryPostAsync(ILiveBoard board, byte[] ping)
        {
            try
            {
                await board.PostAsync(topic with { Kind = LiveKind.Command }, ping, cancellationToken);
            }
            catch (ChannelException)
            {
                // Too many messages wait for this broker, which the monitors report. The other ping may still arrive.
            }
        }
    }

    private sealed record Test(byte[] AtSite, byte[] AtFleet)
    {
        public TaskCompletionSource Crossed { get; } = new(TaskCreationOptions.RunContinuationsAsynchronously);
    }
}
