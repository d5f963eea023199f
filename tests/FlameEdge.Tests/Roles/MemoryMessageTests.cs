using System.Text;
using FlameEdge.Channels;
using FlameEdge.Diagnostics;
using FlameEdge.Tasklets;
using FlameEdge.Tasklets.Messages;
using FlameEdge.Testing;

namespace FlameEdge.Tests.Roles;

/// <summary>The contract in memory, and the cases that do not depend on the backend.</summary>
[Collection(VirtualClock.Alone)]
public sealed class MemoryMessageTests : MessageContract
{
    private static readonly TimeSpan s_patience = TimeSpan.FromSeconds(30);

    protected override Uri? Broker => null;

    [Fact]
    public async Task Types_are_received_one_after_the_other_or_in_one_stream()
    {
        await using var bench = new RoleBench(receivers: 2);

        var sender = bench.RunAsync("sender_0", static async (channel, token) =>
        {
            await channel.SendAsync(new Note("a"), token);
            await channel.SendAsync(new Wear(1), token);
            await channel.SendAsync(new Note("b"), token);
        });
        var together = bench.RunAsync("receiver_0", static async (channel, token) =>
        {
            var all = await channel.ReceiveAsync<Wear, Note>(token).Select(one => one.Message).ToListAsync(token);
            Assert.Equal([new Note("a"), new Wear(1), new Note("b")], all);
        });
        var apart = bench.RunAsync("receiver_1", static async (channel, token) =>
        {
            Assert.Equal([1], await channel.ReceiveAsync<Wear>(token).Select(one => one.Message.Level).ToListAsync(token));
            Assert.Equal(["a", "b"], await channel.ReceiveAsync<Note>(token).Select(one => one.Message.Text).ToListAsync(token));
        });

        await Task.WhenAll(sender, together, apart);
        Assert.Empty(bench.Log.Warnings);
    }

    [Fact]
    public async Task A_type_that_nobody_receives_blocks_no_other_and_is_reported()
    {
        await using var bench = new RoleBench();
        var received = bench.ReceiveAsync<Wear>();

        await bench.RunAsync("sender_0", static async (channel, token) =>
        {
            await FloodAsync(channel, token);
            await channel.SendAsync(new Wear(1), token);
        });

        Assert.Equal([new(1)], await received);
        Assert.Equal(3, bench.Log.Warnings.Count());
        Assert.EndsWith("on channel 'line': 2000 in all", bench.Log.Warnings.Last(), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Asking_for_a_type_that_was_dropped_for_room_throws()
    {
        await using var bench = new RoleBench();

        await Task.WhenAll(
            bench.RunAsync("sender_0", static (channel, token) => FloodAsync(channel, token)),
            bench.RunAsync("receiver_0", static async (channel, token) =>
            {
                await channel.ReceiveAsync<Wear>(token).CountAsync(token);
                var error = await Assert.ThrowsAsync<InvalidOperationException>(() =>
                    channel.ReceiveAsync<Note>(token).CountAsync(token).AsTask()
                );
                Assert.Contains("ReceiveAsync<T1, T2>", error.Message, StringComparison.Ordinal);
            })
        );

        Assert.Contains("ReceiveAsync<T1, T2>", bench.Log.Warnings.First(), StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_send_that_waits_beside_a_full_inbox_says_so()
    {
        await using var bench = new RoleBench();
        var sent = 0;
        Task[] runs =
        [
            bench.RunAsync("sender_0", (channel, token) => FloodAsync(channel, token, () => Interlocked.Increment(ref sent))),
            bench.RunAsync("receiver_0", (channel, token) => FloodAsync(channel, token, () => Interlocked.Increment(ref sent))),
        ];
        await Eventually.HoldsAsync(() => Volatile.Read(ref sent) >= 2 * (UnreadMessages.MostMessages + 8));

        await bench.WaitsAsync("to accept a message on channel 'line'. Its own inbox is full");
        await bench.Clock.SkipPausesAsync(MessageReports.QuietTime, () => runs.Any(run => run.IsCompleted));

        var error = await Assert.ThrowsAsync<JobFailedException>(() => Task.WhenAny(runs).Unwrap());
        Assert.Contains("Its own inbox is full", error.Message, StringComparison.Ordinal);
        Assert.DoesNotContain("patience", error.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void An_absence_counts_from_the_departure_even_if_a_call_missed_the_peer_as_it_joined()
    {
        var clock = new TestClock();
        var peer = new MessagePeer(new("sender_0"), clock);
        peer.Join(1);
        peer.Missed();
        clock.Advance(s_patience);

        peer.Leave();

        Assert.Equal(TimeSpan.Zero, peer.Missed());
    }

    [Fact]
    public async Task A_sender_waits_for_a_slow_receiver_and_loses_nothing()
    {
        await using var bench = new RoleBench();
        var sent = 0;
        var sender = bench.RunAsync("sender_0", (channel, token) => FloodAsync(channel, token, () => Interlocked.Increment(ref sent)));

        await bench.RunAsync("receiver_0", async (channel, token) =>
        {
            await Eventually.HoldsAsync(() => Volatile.Read(ref sent) >= UnreadMessages.MostMessages + 8);
            Assert.Equal(UnreadMessages.MostMessages + 8, Volatile.Read(ref sent)); // The bench's channel holds 8 more.
            Assert.Equal(2000, await channel.ReceiveAsync<Note>(token).CountAsync(token));
        });

        await sender;
    }

    [Fact]
    public async Task A_send_to_a_role_that_never_receives_fails_after_the_patience()
    {
        await using var bench = new RoleBench();
        var sent = 0;
        _ = bench.RunAsync("receiver_0", static (_, token) => new TaskCompletionSource().Task.WaitAsync(token));
        var sender = bench.RunAsync("sender_0", (channel, token) => FloodAsync(channel, token, () => Interlocked.Increment(ref sent)));
        await Eventually.HoldsAsync(() => Volatile.Read(ref sent) >= UnreadMessages.MostMessages + 8);

        await bench.Clock.SkipPausesAsync(s_patience, () => sender.IsCompleted);

        var error = await Assert.ThrowsAsync<JobFailedException>(() => sender);
        Assert.Contains("for receiver_0 to accept a message on channel 'line'", error.Message, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("sender_0", "receiver_0")]
    [InlineData("receiver_0", "sender_0")]
    public async Task A_wait_for_an_absent_peer_ends_after_the_patience_and_names_it(string worker, string absent)
    {
        await using var bench = new RoleBench();
        var run =
            worker == "sender_0"
                ? bench.RunAsync(worker, static (channel, token) => channel.SendAsync(new Wear(1), token))
                : bench.ReceiveAsync<Wear>();

        await bench.Clock.SkipPausesAsync(MessageReports.QuietTime, () => run.IsCompleted);

        var error = await Assert.ThrowsAsync<JobFailedException>(() => run);
        Assert.Equal($"{worker} waited 0:00:30 for {absent} to join channel 'line'. Start them, or raise rounds.patience", error.Message);
        Assert.True(error.IsTimeout);
        Assert.True(bench.Clock.Elapsed >= s_patience);
    }

    [Fact]
    public async Task A_wait_for_a_silent_peer_is_reported_and_has_no_limit()
    {
        await using var bench = new RoleBench();
        var go = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        var sender = bench.RunAsync("sender_0", async (channel, token) =>
        {
            await go.Task.WaitAsync(token);
            await channel.SendAsync(new Wear(1), token);
        });
        var received = bench.ReceiveAsync<Wear>();

        await bench.WaitsAsync("waits for Wear from sender_0 on channel 'line', or for their end");
        await bench.Clock.SkipPausesAsync(MessageReports.QuietTime, () => bench.Clock.Elapsed > 1.2 * s_patience);
        go.SetResult();

        Assert.Equal([new(1)], await received);
        await sender;
    }

    [Fact]
    public async Task Unfit_messages_of_a_role_that_sends_bytes_are_counted_logged_once_and_dropped()
    {
        await using var bench = new RoleBench();
        using var metrics = new MetricsProbe();
        (string Head, string Body)[] messages =
        [
            ("no head", ""),
            ("""{"type":"Wear","number":1}""", "{}"),
            ("""{"type":"Wear","number":2}""", "{}"),
            ("""{"type":"Wear","number":3}""", """{"level":"secret"}"""),
            ("""{"type":"Wear","number":4}""", new string(' ', MessageChannel.MaximumBytes) + """{"level":1}"""),
            ("""{"type":"Wear","number":5}""", """{"level":7}"""),
            ("""{"type":"Wear","number":5}""", """{"level":7}"""),
            ("""{"end":"role","number":5}""", ""),
        ];

        await Task.WhenAll(
            bench.RunAsync("sender_0", new RoleCatalog().Add("own", context => new ByteSender(context, messages))),
            bench.RunAsync("receiver_0", static async (channel, token) =>
            {
                Assert.Equal([7], await channel.ReceiveAsync<Wear>(token).Select(one => one.Message.Level).ToListAsync(token));
                Assert.Equal(5, channel.Dropped);
            })
        );

        Assert.Equal(5, bench.Log.Warnings.Count());
        Assert.Contains(
            "receiver_0 dropped a message from sender_0 on channel 'line': it does not fit Wear, because 'level' is missing. "
                + "Further drops for this reason are only counted.",
            bench.Log.Warnings
        );
        Assert.DoesNotContain("secret", bench.Log.ToString(), StringComparison.Ordinal);
        Assert.True(metrics.Read("flameedge.message.dropped", "flameedge.message.reason", "malformed").Sum(one => one.Value) >= 4);
    }

    [Fact]
    public async Task A_channel_of_records_refuses_a_second_reader_and_a_stranger()
    {
        await using var bench = new RoleBench();
        var received = bench.ReceiveAsync<Wear>();
        var roles = new RoleCatalog().Add("own", static async (context, token) =>
        {
            Assert.Throws<InvalidOperationException>(() => context.ChannelOf("talk"));
            Assert.Throws<TopologyException>(() => context.MessagesOf("other"));
            await Assert.ThrowsAsync<ArgumentException>(() => context.MessagesOf("talk").SendAsync(new("stranger"), new Wear(1), token));
        });

        await bench.RunAsync("sender_0", roles);

        Assert.Empty(await received);
    }

    private static async Task FloodAsync(MessageChannel channel, CancellationToken token, Action? sent = null)
    {
        for (var index = 0; index < 2000; index++)
        {
            await channel.SendAsync(new Note("a"), token);
            sent?.Invoke();
        }
    }

    /// <summary>A role that joins, waits and sends bytes itself.</summary>
    private sealed class ByteSender(RoleContext context, (string Head, string Body)[] messages) : IRole
    {
        public Step Compose() => new Tasklet("send", SendAsync);

        public ValueTask DisposeAsync() => ValueTask.CompletedTask;

        private async Task SendAsync(CancellationToken token)
        {
            var channel = context.ChannelOf("talk");
            await channel.JoinAsync(new(0), token);
            var peer = await channel.ReceiveAsync(token).OfType<PeerJoined>().FirstAsync(token);
            foreach (var (head, body) in messages)
            {
                var message = new Message
                {
                    Kind = MessageKind.User,
                    Head = Encoding.UTF8.GetBytes(head),
                    Body = new(Encoding.UTF8.GetBytes(body)),
                };
                await channel.SendAsync(peer.Worker, message, token);
            }
        }
    }
}
