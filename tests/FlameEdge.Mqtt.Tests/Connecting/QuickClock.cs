using FlameEdge.Testing.Channels;
using Microsoft.Extensions.Time.Testing;

namespace FlameEdge.Mqtt.Tests.Connecting;

/// <summary>A clock that runs forty times as fast, for sessions at a real broker whose waits are long.</summary>
internal sealed class QuickClock : IAsyncDisposable
{
    private static readonly TimeSpan Step = TimeSpan.FromSeconds(1);

    private readonly CancellationTokenSource stopping = new();
    private readonly Task running;

    public QuickClock() => running = RunAsync();

    public FakeTimeProvider Time { get; } = new(new DateTimeOffset(2026, 1, 1, 12, 0, 0, TimeSpan.Zero));

    public async ValueTask DisposeAsync()
    {
        await stopping.CancelAsync();
        await running;
        stopping.Dispose();
    }

    private async Task RunAsync()
    {
        using var steps = new PeriodicTimer(Step / 40, TimeProvider.System);
        try
        {
            while (await steps.WaitForNextTickAsync(stopping.Token))
            {
                Time.Advance(Step);
            }
        }
        catch (OperationCanceledException)
        {
            // Disposed.
        }
    }
}
