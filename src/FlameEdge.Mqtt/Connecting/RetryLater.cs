using FlameEdge.Waiting;

namespace FlameEdge.Mqtt.Connecting;

/// <summary>Retries topics that the broker refused temporarily.</summary>
/// <param name="first">The first pause; doubled each time.</param>
/// <param name="atMost">The longest pause.</param>
/// <param name="attempt">Tries one topic. Returns true if no further retry is needed.</param>
/// <param name="tasks">Runs the attempts and reports their failures.</param>
internal sealed class RetryLater(
    TimeSpan first,
    TimeSpan atMost,
    Func<string, CancellationToken, Task<bool>> attempt,
    TimeProvider time,
    TaskGroup tasks
)
{
    private readonly Lock _gate = new();
    private readonly HashSet<string> _refused = [];
    private readonly Wakeup _added = new();
    private Task? _trying;

    /// <summary>Adds a topic. Returns false if it is already waiting.</summary>
    public bool Add(string topic)
    {
        lock (_gate)
        {
            _trying ??= tasks.Start(RunAsync);
            _added.Send();
            return _refused.Add(topic);
        }
    }

    private async Task RunAsync(CancellationToken stopping)
    {
        while (true)
        {
            await _added.WaitAsync(stopping);
            for (var pause = first; Waiting() is { Length: > 0 } topics; pause = pause * 2 < atMost ? pause * 2 : atMost)
            {
                await Task.Delay(pause, time, stopping);
                foreach (var topic in topics)
                {
                    // The group reports a failure, and the topic is tried again.
                    await tasks.Start(token => TryAsync(topic, token));
                }
            }
        }
    }

    private async Task TryAsync(string topic, CancellationToken stopping)
    {
        stopping.ThrowIfCancellationRequested();
        if (await attempt(topic, stopping))
        {
            lock (_gate)
            {
                _refused.Remove(topic);
            }
        }
    }

    private string[] Waiting()
    {
        lock (_gate)
        {
            return [.. _refused];
        }
    }
}
