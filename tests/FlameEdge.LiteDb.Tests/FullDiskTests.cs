using System.Diagnostics;
using System.Text;
using FlameEdge.Diagnostics;
using FlameEdge.State;
using FlameEdge.Testing;
using Microsoft.Extensions.Logging.Abstractions;

namespace FlameEdge.LiteDb.Tests;

/// <summary>A disk that fills up under an open database, at many places of its work, and has room again later.</summary>
[Trait("group", "broker")]
public sealed class FullDiskTests
{
    private static readonly TimeSpan s_prompt = TimeSpan.FromSeconds(20);

    [Fact]
    [Trait("long", "reaction-times")]
    public async Task Nothing_acknowledged_is_lost_and_the_same_store_goes_on_when_there_is_room()
    {
        for (var kilobytes = 160; kilobytes <= 480; kilobytes += 20)
        {
            using var disk = SmallDisk.Mount(kilobytes);
            var kept = new SortedDictionary<string, string>(StringComparer.Ordinal);
            await using (var store = LiteDbStateStore.Open(disk["state"], NullLogger.Instance))
            {
                var refusal = await FillAsync(store, kept);
                Assert.Contains(disk["state"], refusal.Message, StringComparison.Ordinal);
                Assert.Contains("No space left", refusal.Message, StringComparison.Ordinal);
                for (var again = 0; again < 3; again++)
                {
                    await Assert.ThrowsAsync<StateException>(() => PutAsync(store, kept, "more", new string('m', 60_000)));
                    Assert.Equal(kept, await ReadAsync(store));
                }

                disk.Grow(4096);
                await PutAsync(store, kept, "after", "there is room");
                Assert.Equal(kept, await ReadAsync(store));
            }

            await using var reopened = LiteDbStateStore.Open(disk["state"], NullLogger.Instance);
            Assert.Equal(kept, await ReadAsync(reopened));
        }
    }

    private static async Task<StateException> FillAsync(LiteDbStateStore store, SortedDictionary<string, string> kept)
    {
        for (var number = 0; ; number++)
        {
            try
            {
                await PutAsync(store, kept, $"row {number}", new string((char)('a' + (number % 26)), 1000 + (number * 997 % 9000)));
            }
            catch (StateException full)
            {
                return full;
            }
        }
    }

    private static async Task PutAsync(LiteDbStateStore store, SortedDictionary<string, string> kept, string key, string text)
    {
        var began = Stopwatch.GetTimestamp();
        try
        {
            await store
                .CommitAsync(
                    [new StateChange("rows", key, Encoding.UTF8.GetBytes($"\"{text}\""), IsManifest: key.EndsWith('0'))],
                    TestContext.Current.CancellationToken
                )
                .AsTask()
                .WaitAsync(Eventually.Limit);
            kept[key] = $"\"{text}\"";
        }
        finally
        {
            TimeTaken.AtMost(s_prompt, began);
        }
    }

    private static async Task<SortedDictionary<string, string>> ReadAsync(LiteDbStateStore store) =>
        new(
            (await store.ListAsync("rows", TestContext.Current.CancellationToken)).ToDictionary(
                row => row.Key,
                row => Encoding.UTF8.GetString(row.Value)
            ),
            StringComparer.Ordinal
        );
}
