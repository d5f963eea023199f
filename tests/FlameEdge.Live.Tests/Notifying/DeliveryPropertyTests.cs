using CsCheck;
using FlameEdge.Live.Notifying;
using FlameEdge.State;
using FlameEdge.Testing;

namespace FlameEdge.Tests.Live.Notifying;

/// <summary>Random storms, limits, refusals and restarts lose no alarm.</summary>
public sealed class DeliveryPropertyTests
{
    private static readonly string[] s_kinds = ["silent", "unusual", "limit", "state", "test"];
    private static readonly double[] s_pauses = [0.1, 1, 7, 60, 700, 90_000];

    [Theory]
    [Trait("group", "all")]
    [InlineData(false)]
    [InlineData(true)]
    public Task Each_alarm_is_delivered_or_counted_in_a_delivered_summary(bool refuses) =>
        Gen.Select(Gen.Int, Gen.Bool, Gen.Bool)
            .Seeded()
            .SampleAsync(
                (seed, isDaily, isJson) => PlayAsync(new(seed), isDaily ? "ntfy.sh" : "chat.example", isJson ? "json" : "ntfy", refuses),
                iter: 25,
                threads: 1
            );

    private static async Task PlayAsync(Random random, string host, string format, bool refuses)
    {
        await using var state = new MemoryStateStore();
        var played = new PlayedDelivery(state, host, format);
        var failing = 0.0;
        var failure = PlayedDelivery.Busy;
        played.Respond = message =>
            random.NextDouble() < failing ? failure
            : refuses && NotificationText.Of(message, message.Time).Contains("d1:", StringComparison.Ordinal) ? PlayedDelivery.Refused
            : PlayedDelivery.Accepted;
        await played.StartAsync();
        HashSet<string> on = [];
        var raised = 0;
        for (var step = 0; step < 12; step++)
        {
            foreach (var device in Enumerable.Range(random.Next(4), random.Next(6) == 0 ? 130 : 3).Select(static number => $"d{number}"))
            {
                var begins = !on.Remove(device) && on.Add(device);
                played.Set(device, begins ? played.Alarm(device, s_kinds[random.Next(s_kinds.Length)]) : null);
                raised += begins ? 1 : 0;
                Assert.InRange(played.Queue.Messages.Count, 0, WebhookQueue.MaxCount);
            }

            failing = random.Next(3) / 2.0;
            failure =
                refuses && random.Next(2) == 0
                    ? PlayedDelivery.Refused
                    : PlayedDelivery.Busy with
                    {
                        RetryAfter = TimeSpan.FromHours(step),
                    };
            played.Pass(s_pauses[random.Next(s_pauses.Length - (step == 6 ? 0 : 1))]);
            await (random.Next(4) == 0 ? played.StartAsync() : Task.CompletedTask);
        }

        failing = 0;
        played.Pass(86_400);

        // A refused message that was counted gets a last attempt, and may then arrive too.
        var twice = played.Delivered.Where(static one => one.Message.Contents is { Lines: [] }).Sum(static one => one.Message.Skipped);
        Assert.Empty(played.Queue.Messages);
        Assert.InRange(played.Alarms, raised, raised + twice);
    }
}
