using System.Formats.Tar;
using System.IO.Compression;
using System.Text;
using System.Text.Json;
using FlameEdge.Channels;
using FlameEdge.Hosting.Telemetry;
using FlameEdge.Models.Telemetry;
using FlameEdge.Testing;
using Microsoft.Extensions.Logging.Abstractions;

namespace FlameEdge.LiteDb.Tests;

/// <summary>The telemetry that a released version's agent left on disk; <c>./test long released-telemetry</c> made it.</summary>
public sealed class ReleasedTelemetryTests : IDisposable
{
    private const string Collection = "telemetry";
    private static readonly string s_released = Path.Combine(SharedData.RepositoryRoot, "tests", "FlameEdge.LiteDb.Tests", "Released");
    private static readonly IReadOnlyList<string[]> s_later =
    [
        .. File.ReadLines(Path.Combine(s_released, "later.txt")).Select(static line => line.Split(' ', 2)),
    ];
    private readonly TemporaryFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Fact]
    public async Task It_is_opened_and_later_messages_leave_the_rows_that_the_released_version_keeps()
    {
        var expected = await DocumentsAsync("after");
        var before = await DocumentsAsync("before");
        var told = new List<string>();
        var feed = new TestFeed
        {
            Recorded = [.. s_later.Select(static line => new TopicMessage(line[0], Encoding.UTF8.GetBytes(line[1])))],
        };
        var measured = s_later.Count(static message => !message[0].EndsWith("/label", StringComparison.Ordinal));
        await using (var store = await OpenAsync("before"))
        await using (var collector = new TelemetryCollector(feed, store, TimeProvider.System, told.Add))
        {
            await collector.ApplyAsync(
                TelemetryReading
                    .Read(await File.ReadAllBytesAsync(Path.Combine(s_released, "telemetry.json"), TestContext.Current.CancellationToken))
                    .Sources,
                TestContext.Current.CancellationToken
            );
            await Eventually.HoldsAsync(async () =>
                (await collector.StatusAsync(TestContext.Current.CancellationToken)).Sum(static dataset => dataset.Messages) >= measured
            );
        }

        // Two of the messages have a time that is 5 s ahead. The released version made no row of them either.
        Assert.Contains("does not fit the times before and after it", Assert.Single(told), StringComparison.Ordinal);
        Assert.Equal(23, expected.Count); // Two heads, nine rows and twelve.
        Assert.NotEqual(before, expected);
        var actual = await DocumentsAsync("before");
        Assert.Equal(expected.Keys, actual.Keys);
        Assert.Equal(expected.Where(static one => !IsOfPump(one)), actual.Where(static one => !IsOfPump(one)));

        // The pump's reservoir is not balanced. The released version let its small classes shrink.
        Assert.InRange(SmallestClassOf(actual), SmallestClassOf(expected), 12);
    }

    private static bool IsOfPump(KeyValuePair<string, string> document) => document.Key.StartsWith("pump.", StringComparison.Ordinal);

    private static int SmallestClassOf(SortedDictionary<string, string> documents) =>
        documents.Where(IsOfPump).CountBy(static row => row.Value.Split(' ')[1]).Min(static ofClass => ofClass.Value);

    private async Task<LiteDbStateStore> OpenAsync(string name)
    {
        if (!Directory.Exists(_folder[name]))
        {
            Directory.CreateDirectory(_folder[name]);
            await using var archive = new GZipStream(File.OpenRead(Path.Combine(s_released, $"{name}.tar.gz")), CompressionMode.Decompress);
            await TarFile.ExtractToDirectoryAsync(archive, _folder[name], overwriteFiles: false, TestContext.Current.CancellationToken);
        }

        return LiteDbStateStore.Open(Path.Combine(_folder[name], "agent"), NullLogger.Instance);
    }

    /// <summary>All documents by key, but for what the released version does not write.</summary>
    private async Task<SortedDictionary<string, string>> DocumentsAsync(string name)
    {
        await using var store = await OpenAsync(name);
        return new(
            (await store.ListAsync(Collection, TestContext.Current.CancellationToken)).ToDictionary(
                static document => document.Key,
                static document => ReleasedPart(document.Value)
            ),
            StringComparer.Ordinal
        );
    }

    private static string ReleasedPart(byte[] document)
    {
        using var json = JsonDocument.Parse(document);
        return string.Join(
            ' ',
            json.RootElement.EnumerateObject()
                .Where(static property => property.Name is not ("taken" or "number" or "form" or "aside" or "seenOfClass"))
                .Select(static property => $"{property.Name}: {property.Value.GetRawText()}")
        );
    }
}
