using System.Formats.Tar;
using System.IO.Compression;
using System.Runtime.InteropServices;
using System.Text.Json;
using System.Text.Json.Nodes;
using FlameEdge.LiteDb;
using FlameEdge.Live.History;
using FlameEdge.Live.Running;
using FlameEdge.Telemetry;
using FlameEdge.Testing;
using Microsoft.Extensions.Logging.Abstractions;

namespace FlameEdge.Tests.Live.History;

/// <summary>The parts that each release has stored open with all their windows, also after they are written in today's form.</summary>
[Trait("Category", "Golden")]
public sealed class ReleasedHistoryTests
{
    [Theory]
    [InlineData("7779a861")]
    [InlineData("3d9c7400")]
    [InlineData("47035ed8")]
    [InlineData("3bb77835")]
    [InlineData("f62a8d4f")]
    [InlineData("b2d5782f")]
    public async Task Each_window_of_a_gateway_is_there_bit_for_bit(string release)
    {
        var token = TestContext.Current.CancellationToken;
        using var folder = await UnpackAsync(release, token);
        await using var state = LiteDbStateStore.Open(folder["gw-1/flame-edge/state/agent"], NullLogger.Instance);
        var devices = await new MonitorStore(state).LoadAsync(token);
        var parts = await state.ListAsync("live_history", token);
        Assert.NotEmpty(parts);
        foreach (var (key, json) in parts)
        {
            var part = JsonNode.Parse(json)!;
            var device = devices.Single(one => key.StartsWith($"{one.Dataset}.{one.Level}.", StringComparison.Ordinal));
            var form = await state.ReadAsync("live_forms", $"{device.Dataset}.{part["form"]}", token);
            var values = form is null ? device.Usual!.Values! : JsonSerializer.Deserialize<string[]>(form)!;
            var stored = Convert.FromBase64String((string)part["rows"]!).Chunk(5 + (4 * values.Length));
            var expected = stored.Select(static row => Convert.ToHexString(row.AsSpan(5))).Order().ToList();
            var from = DateTimeOffset.FromUnixTimeSeconds(600 * (long)part["number"]!);
            var to = from.AddMinutes(10).AddTicks(-1);

            Assert.Equal(expected, await ReadAsync());
            await new LiveHistory(state, device.Dataset, values).MarkAsync(device.Level, from, to, isUnusual: true, token);
            await new LiveHistory(state, device.Dataset, values).MarkAsync(device.Level, from, to, isUnusual: false, token);
            Assert.NotEqual(json, await state.ReadAsync("live_history", key, token));
            Assert.Equal(expected, await ReadAsync());

            async Task<IEnumerable<string>> ReadAsync() =>
                (await new LiveHistory(state, device.Dataset, values).ReadAsync(device.Level, from, to, token))
                    .Select(static row => Convert.ToHexString(MemoryMarshal.AsBytes(row.Values.AsSpan())))
                    .Order();
        }
    }

    // The gateways were killed at 17:27:50. A new device keeps several rows a minute. Each mill was healthy, and then had a worn bearing.
    [Theory]
    [InlineData("gw-1", "mill-1", 20, 108, 3.1, 6.5)]
    [InlineData("gw-2", "mill-2", 22, 99, 4.1, 7.5)]
    public async Task Each_minute_of_7e1fb30c_has_its_least_mean_and_greatest_value(
        string gateway,
        string device,
        int firstMinute,
        int count,
        double leastVibration,
        double greatestVibration
    )
    {
        var token = TestContext.Current.CancellationToken;
        var hour = new DateTimeOffset(2027, 1, 9, 17, 0, 0, TimeSpan.Zero);
        string[] values = ["vib mean", "vib std", "amps mean", "amps std", "temp mean", "temp std"];
        using var folder = await UnpackAsync("7e1fb30c", token);
        await using var state = LiteDbStateStore.Open(folder[$"{gateway}/flame-edge/state/agent"], NullLogger.Instance);

        var (rows, _) = await new LiveHistory(state, "mill", values).ReadWholeAsync(device, hour, hour.AddHours(1), token);

        Assert.Equal(Enumerable.Range(firstMinute, 27 - firstMinute), rows.Select(static row => row.Time.Minute).Distinct());
        Assert.Equal(count, rows.Count);
        var spreads = rows.Select(static row => Assert.IsType<RowSpread>(row.Spread)).ToList();
        foreach (var (row, spread) in rows.Zip(spreads))
        {
            for (var value = 0; value < values.Length; value++)
            {
                Assert.InRange(spread.Means[value], spread.Lows[value], spread.Highs[value]);
                Assert.InRange(row.Values[value], spread.Lows[value], spread.Highs[value]);
            }
        }

        Assert.Equal(leastVibration, spreads.Min(static spread => spread.Lows[0]), tolerance: 0.02);
        Assert.Equal(greatestVibration, spreads.Max(static spread => spread.Highs[0]), tolerance: 0.02);
    }

    private static async Task<TemporaryFolder> UnpackAsync(string release, CancellationToken cancellationToken)
    {
        Assert.SkipWhen(SharedData.IsAbsent, SharedData.Absent);
        await using var archive = new GZipStream(
            File.OpenRead(SharedData.Path("release", release, "watch", "state.tar.gz")),
            CompressionMode.Decompress
        );
        var folder = new TemporaryFolder();
        await TarFile.ExtractToDirectoryAsync(archive, folder.Path, overwriteFiles: false, cancellationToken);
        return folder;
    }
}
