using FlameEdge.Diagnostics;
using FlameEdge.Tasklets.Messages;
using FlameEdge.Testing;

namespace FlameEdge.Tests.Roles;

/// <summary>What roles can rely on when they exchange records, on every backend.</summary>
public abstract class MessageContract
{
    /// <summary>Null for channels in memory.</summary>
    protected abstract Uri? Broker { get; }

    [Fact]
    public async Task A_sender_that_ends_at_once_waits_for_a_late_receiver()
    {
        await using var bench = new RoleBench(Broker);

        var sender = bench.RunAsync("sender_0", static (channel, token) => channel.SendAsync(new Wear(3), token));
        await bench.WaitsAsync("waits for receiver_0 to join channel 'line'");

        Assert.Equal([new(3)], await bench.ReceiveAsync<Wear>());
        await sender;
        Assert.Empty(bench.Log.Warnings);
    }

    [Fact]
    public async Task A_stream_stays_open_for_a_late_sender_and_ends_after_one_that_sends_nothing()
    {
        await using var bench = new RoleBench(Broker, senders: 3);
        var received = bench.ReceiveAsync<Wear>();

        await bench.RunAsync("sender_0", static (channel, token) => channel.SendAsync(new Wear(1), token));
        await bench.RunAsync("sender_1", new Tasklets.RoleCatalog().Add("own", static (_, _) => Task.CompletedTask));
        await bench.WaitsAsync("waits for sender_2 to join");
        await bench.RunAsync("sender_2", static (channel, token) => channel.SendAsync(new Wear(2), token));

        Assert.Equal([new(1), new(2)], await received);
    }

    [Fact]
    public async Task Each_receiver_gets_all_messages_once_and_in_order()
    {
        await using var bench = new RoleBench(Broker, receivers: 2);
        Wear[] sent = [.. Enumerable.Range(0, 100).Select(static level => new Wear(level))];
        Task<List<Wear>>[] received = [bench.ReceiveAsync<Wear>("receiver_0"), bench.ReceiveAsync<Wear>("receiver_1")];

        await bench.RunAsync("sender_0", async (channel, token) =>
        {
            foreach (var wear in sent)
            {
                Assert.True(await channel.SendAsync(wear, token));
            }
        });

        Assert.All(await Task.WhenAll(received), one => Assert.Equal(sent, one));
    }

    [Fact]
    public async Task A_reply_reaches_only_the_worker_that_asked()
    {
        await using var bench = new RoleBench(Broker, senders: 2);

        await Task.WhenAll(
            bench.RunAsync("sender_0", static (channel, token) => AskAsync(channel, 1, token)),
            bench.RunAsync("sender_1", static (channel, token) => AskAsync(channel, 2, token)),
            bench.RunAsync("receiver_0", static async (channel, token) =>
            {
                await foreach (var (from, wear) in channel.ReceiveAsync<Wear>(token))
                {
                    Assert.True(await channel.SendAsync(from, new Note($"{wear.Level}"), token));
                }
            })
        );

        Assert.Empty(bench.Log.Warnings);

        static async Task AskAsync(MessageChannel channel, int level, CancellationToken token)
        {
            await channel.SendAsync(new Wear(level), token);
            await channel.CompleteAsync(token);
            Assert.Equal([new(new("receiver_0"), new($"{level}"))], await channel.ReceiveAsync<Note>(token).ToListAsync(token));
            await Assert.ThrowsAsync<InvalidOperationException>(() => channel.SendAsync(new Wear(0), token));
        }
    }

    [Fact]
    public async Task A_message_at_the_limit_arrives_and_one_byte_more_is_refused()
    {
        await using var bench = new RoleBench(Broker);
        var largest = new Note(new string('a', MessageChannel.MaximumBytes - """{"text":""}""".Length));
        var received = bench.ReceiveAsync<Note>();

        await bench.RunAsync("sender_0", async (channel, token) =>
        {
            var error = await Assert.ThrowsAsync<ArgumentException>(() => channel.SendAsync(new Note(largest.Text + "a"), token));
            Assert.StartsWith("This Note has 1048577 bytes as JSON, and the limit is 1048576.", error.Message, StringComparison.Ordinal);
            await channel.SendAsync(largest, token);
        });

        Assert.Equal([largest], await received);
    }

    [Fact]
    public async Task A_message_for_a_finished_receiver_is_reported()
    {
        await using var bench = new RoleBench(Broker);
        var receiver = bench.RunAsync("receiver_0", static (channel, token) =>
            channel.ReceiveAsync<Wear>(token).FirstAsync(token).AsTask()
        );

        await bench.RunAsync("sender_0", async (channel, token) =>
        {
            Assert.True(await channel.SendAsync(new Wear(1), token));
            await receiver;
            await Eventually.HoldsAsync(() => channel.Peers.Count == 0);
            Assert.False(await channel.SendAsync(new Wear(2), token));
            Assert.Equal(1, channel.Dropped);
        });

        Assert.Contains(bench.Log.Warnings, line => line.Contains("a Wear for receiver_0", StringComparison.Ordinal));
    }

    [Fact]
    public async Task A_failed_sender_does_not_end_the_stream_and_its_next_run_continues_it()
    {
        await using var bench = new RoleBench(Broker);
        var received = bench.ReceiveAsync<Wear>();

        await Assert.ThrowsAsync<UserCodeException>(() => bench.RunAsync("sender_0", static async (channel, token) =>
            {
                await channel.SendAsync(new Wear(1), token);
                throw new IOException("The sensor is gone");
            }));
        await bench.RunAsync("sender_0", static (channel, token) => channel.SendAsync(new Wear(2), token));

        Assert.Equal([new(1), new(2)], await received);
    }

    [Fact]
    public async Task A_restarted_receiver_learns_what_it_has_missed_and_its_stream_ends()
    {
        await using var bench = new RoleBench(Broker);
        var sender = bench.RunAsync("sender_0", static async (channel, token) =>
        {
            await channel.SendAsync(new Wear(1), token);
            await channel.SendAsync(new Wear(2), token);
            await channel.CompleteAsync(token);
            Assert.Empty(await channel.ReceiveAsync<Note>(token).ToListAsync(token));
        });

        await Assert.ThrowsAsync<UserCodeException>(() =>
            bench.RunAsync("receiver_0", static async (channel, token) =>
                throw new IOException($"Failed after {await channel.ReceiveAsync<Wear>(token).CountAsync(token)}")
            )
        );

        Assert.Empty(await bench.ReceiveAsync<Wear>());
        await sender;
        Assert.Contains(bench.Log.Warnings, line => line.Contains("dropped 2 of the messages from sender_0", StringComparison.Ordinal));
    }

    [Fact]
    public async Task A_receiver_that_restarts_after_its_sender_has_finished_fails_with_the_reason()
    {
        await using var bench = new RoleBench(Broker);
        await Task.WhenAll(SendOneAsync(bench, 1), bench.ReceiveAsync<Wear>());

        var again = bench.ReceiveAsync<Wear>();
        await bench.Clock.SkipPausesAsync(MessageReports.QuietTime, () => again.IsCompleted);

        Assert.Equal(
            "sender_0 finished before receiver_0 restarted, and the messages on channel 'line' are not stored. Submit the job again",
            (await Assert.ThrowsAsync<JobFailedException>(() => again)).Message
        );
    }

    [Fact]
    public async Task A_sender_that_restarts_after_its_receiver_has_finished_counts_drops_and_ends()
    {
        await using var bench = new RoleBench(Broker);
        await Task.WhenAll(
            bench.RunAsync("receiver_0", static (channel, token) => channel.ReceiveAsync<Wear>(token).FirstAsync(token).AsTask()),
            bench.RunAsync("sender_0", static async (channel, token) =>
            {
                await channel.SendAsync(new Wear(1), token);
                await channel.ReceiveAsync<Note>(token).CountAsync(token);
            })
        );

        var again = bench.RunAsync("sender_0", static async (channel, token) =>
        {
            Assert.False(await channel.SendAsync(new Wear(1), token));
            Assert.Equal(1, channel.Dropped);
            Assert.Empty(await channel.ReceiveAsync<Note>(token).ToListAsync(token));
        });
        await bench.Clock.SkipPausesAsync(MessageReports.QuietTime, () => again.IsCompleted);

        await again;
    }

    [Fact]
    public async Task A_resumed_job_ignores_the_ends_of_its_last_run()
    {
        await using var bench = new RoleBench(Broker);
        await Task.WhenAll(SendOneAsync(bench, 1), bench.ReceiveAsync<Wear>());

        var again = bench.ReceiveAsync<Wear>();
        await SendOneAsync(bench, 2);

        Assert.Equal([new(2)], await again);
    }

    private static Task SendOneAsync(RoleBench bench, int level) =>
        bench.RunAsync("sender_0", (channel, token) => channel.SendAsync(new Wear(level), token));
}
