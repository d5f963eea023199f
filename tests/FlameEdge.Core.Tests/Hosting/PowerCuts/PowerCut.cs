using System.Collections.Immutable;
using System.Text;
using FlameEdge.LiteDb;
using FlameEdge.Testing;
using FlameEdge.Topology;
using Microsoft.Extensions.Logging.Abstractions;

namespace FlameEdge.Tests.Hosting.PowerCuts;

/// <summary>What a power cut has left, and what that must contain.</summary>
/// <param name="Files">The content by path; null for a folder.</param>
/// <param name="Acknowledged">The documents after the last commit that has returned, by collection and key.</param>
/// <param name="Committing">The documents after the commit that was under way; null for none.</param>
internal sealed record PowerCut(
    Loss Loss,
    SortedDictionary<string, byte[]?> Files,
    ImmutableSortedDictionary<string, string> Acknowledged,
    ImmutableSortedDictionary<string, string>? Committing,
    ImmutableHashSet<PowerCut.Blob> Blobs
)
{
    /// <summary>Opens the state. Returns what is wrong with it; null for nothing.</summary>
    public async Task<string?> FindFaultAsync()
    {
        using var folder = new TemporaryFolder();
        foreach (var (path, content) in Files)
        {
            if (content is null)
            {
                Directory.CreateDirectory(folder[path]);
            }
            else
            {
                await File.WriteAllBytesAsync(folder[path], content);
            }
        }

        await using var store = LiteDbStateStore.Open(folder["state"], NullLogger.Instance);
        var found = new SortedDictionary<string, string>(StringComparer.Ordinal);
        foreach (var collection in Acknowledged.Keys.Concat(Committing?.Keys ?? []).Select(static key => key.Split('/')[0]).Distinct())
        {
            foreach (var (key, json) in await store.ListAsync(collection, CancellationToken.None))
            {
                found[$"{collection}/{key}"] = Encoding.UTF8.GetString(json);
            }
        }

        if (File.Exists(folder["state/state.db.broken-1"]))
        {
            return $"{Loss}: the database was set aside";
        }

        if (!found.SequenceEqual(Acknowledged) && (Committing is null || !found.SequenceEqual(Committing)))
        {
            return $"{Loss}: the documents are not those of the last two commits";
        }

        foreach (var blob in Blobs.Where(blob => blob.IsAcknowledged || found.Any(blob.IsNamedIn)))
        {
            if (await store.BlobsOf(blob.Worker).ReadAsync(blob.Name, CancellationToken.None) is null)
            {
                return $"{Loss}: a file of {blob.Worker} is lost";
            }
        }

        await store.CommitAsync([new("after", "cut", "1"u8.ToArray())], CancellationToken.None);
        return null;
    }

    /// <summary>A blob that was stored and not deleted.</summary>
    /// <param name="IsAcknowledged">False for an update, which counts as stored only when a document names it.</param>
    internal sealed record Blob(WorkerId Worker, string Name, bool IsAcknowledged)
    {
        public bool IsNamedIn(KeyValuePair<string, string> document) =>
            document.Key.Contains($"/{Worker}", StringComparison.Ordinal) && document.Value.Contains(Name, StringComparison.Ordinal);
    }
}
