using System.Diagnostics.CodeAnalysis;
using FlameEdge.Diagnostics;
using FlameEdge.Waiting;

namespace FlameEdge.Mqtt.Connecting;

/// <summary>
/// Makes the broker send retained messages by subscribing for a moment. The messages go to the link's usual readers. Thread-safe.
/// </summary>
/// <param name="isLimited">True if the broker allows few subscriptions, so that the readers of lists must take turns.</param>
[SuppressMessage("Design", "CA1001", Justification = "A semaphore holds nothing to dispose until its wait handle is used.")]
internal sealed class ReadsByName(MqttLink link, bool isLimited)
{
    /// <summary>The subscriptions that all reads hold together at a limited broker: half for lists, and half for single topics.</summary>
    public const int MaxSubscriptions = 16;

    private readonly AsyncLock _lists = new();
    private readonly SemaphoreSlim _singles = new(MaxSubscriptions / 2);

    /// <summary>Reads a list of any length. Filters that other callers hold stay subscribed.</summary>
    /// <exception cref="ChannelException">The broker refuses a subscription.</exception>
    public async Task ReadAsync(IEnumerable<string> filters, CancellationToken cancellationToken)
    {
        foreach (var batch in filters.Chunk(isLimited ? MaxSubscriptions / 2 : MaxSubscriptions))
        {
            using AsyncLock.Held? turn = isLimited ? await _lists.EnterAsync(cancellationToken) : null;
            try
            {
                await link.SubscribeAsync(batch, cancellationToken);
            }
            finally
            {
                // A cancelled request would leave the subscriptions at the broker.
                await link.UnsubscribeAsync(batch, CancellationToken.None).WaitAsync(cancellationToken);
            }
        }
    }

    /// <summary>Runs a read that holds one subscription, as soon as there is room for it.</summary>
    public async Task InTurnAsync(Func<Task> read, CancellationToken cancellationToken)
    {
        await _singles.WaitAsync(cancellationToken);
        try
        {
            await read();
        }
        finally
        {
            _singles.Release();
        }
    }
}
