using FlameEdge.Mqtt;

namespace FlameEdge.Tests;

/// <summary>
/// What a program with a user interface does that blocks its only thread: that thread then runs nothing that is posted to it.
/// </summary>
[Trait("group", "broker")]
public class BlockedThreadTests
{
    private static readonly TimeSpan s_patience = TimeSpan.FromMinutes(2);

    [Fact]
    public void A_job_ends_while_the_thread_of_a_user_interface_waits_for_it() =>
        Wait(static () =>
        {
            using var result = FlameEdgeJob
                .RunAsync(Presses.Folder, new() { Overrides = { ["rounds.count"] = "1" } })
                .GetAwaiter()
                .GetResult();
            Assert.Single(result.Record.Rounds);
        });

    [Fact]
    public void A_broker_and_a_session_open_and_close_on_such_a_thread() =>
        Wait(static () =>
        {
            var broker = EmbeddedBroker.StartAsync(new()).GetAwaiter().GetResult();
            var session = MqttSession.ConnectAsync(new() { Broker = broker.Uri }, new("panel")).GetAwaiter().GetResult();
            Assert.True(session.IsConnected);
            session.DisposeAsync().AsTask().GetAwaiter().GetResult();
            broker.DisposeAsync().AsTask().GetAwaiter().GetResult();
        });

    private static void Wait(Action blocked)
    {
        Exception? fault = null;
        var thread = new Thread(() =>
        {
            SynchronizationContext.SetSynchronizationContext(new BlockedContext());
            try
            {
                blocked();
            }
            catch (Exception exception)
            {
                fault = exception;
            }
        })
        {
            IsBackground = true,
        };
        thread.Start();

        Assert.True(thread.Join(s_patience), "the library waits for the thread that waits for it");
        Assert.Null(fault);
    }

    private sealed class BlockedContext : SynchronizationContext
    {
        public override void Post(SendOrPostCallback d, object? state)
        {
            // The thread is busy waiting.
        }
    }
}
