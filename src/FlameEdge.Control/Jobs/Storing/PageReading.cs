using System.Text.Json;
using System.Text.Json.Serialization.Metadata;
using FlameEdge.Control.Fleet;
using FlameEdge.Control.Jobs.Life;
using FlameEdge.State;

namespace FlameEdge.Control.Jobs.Storing;

/// <summary>Puts the pages of stored jobs back into their records.</summary>
internal static class PageReading
{
    /// <summary>The records that can be read. Those of large jobs lack their pages.</summary>
    public static IEnumerable<JobRecord> Records(IEnumerable<byte[]> stored) =>
        stored.Select(static json => FleetJson.ReadStored(json, ControllerJson.Default.JobRecord)).OfType<JobRecord>();

    /// <summary>Reads the pages that the records name. Missing and damaged ones are left out.</summary>
    public static async Task<Dictionary<string, byte[]>> ReadAsync(
        IEnumerable<byte[]> stored,
        IBlobStore blobs,
        CancellationToken cancellationToken
    )
    {
        var named = Records(stored)
            .SelectMany(static record => record.Pages is { Workers: not null, Joined: not null } pages ? pages.Hashes() : []);
        var found = new Dictionary<string, byte[]>(StringComparer.Ordinal);
        foreach (var hash in named.Intersect(await blobs.ListAsync(cancellationToken), StringComparer.Ordinal))
        {
            if (await blobs.ReadAsync(hash, cancellationToken) is { } content)
            {
                found[hash] = content;
            }
        }

        return found;
    }

    /// <summary>Adds the stored pages to a record.</summary>
    /// <exception cref="InvalidDataException">A page is missing or cannot be read.</exception>
    public static void Fill(JobRecord record, IReadOnlyDictionary<string, byte[]>? content)
    {
        if (record.Pages is not { } pages)
        {
            return;
        }

        record.Workers.AddRange(pages.Workers.SelectMany(hash => Read(hash, ControllerJson.Default.ListWorkerRecord)));
        record.Joined.AddRange(pages.Joined.SelectMany(hash => Read(hash, ControllerJson.Default.ListJoinedDataset)));
        if (pages.Text is not null)
        {
            record.Text = JsonElement.Parse(Find(pages.Text));
        }

        List<T> Read<T>(string hash, JsonTypeInfo<List<T>> type) => FleetJson.ReadStored(Find(hash), type) ?? throw Missing(hash);

        byte[] Find(string hash) => content?.GetValueOrDefault(hash) ?? throw Missing(hash);

        InvalidDataException Missing(string hash) => new($"the file {hash} of job '{record.Job}' is missing or cannot be read");
    }
}
