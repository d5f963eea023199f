using System.Text.Json;
using System.Text.Json.Serialization;
using FlameEdge.Collaborative.Directory;
using FlameEdge.Collaborative.Snapshots;
using FlameEdge.Diagnostics;
using FlameEdge.State;
using FlameEdge.Topology;

namespace FlameEdge.Collaborative.Roles;

/// <summary>
/// Stores a site's rows, network, specialists and counts in one blob. A document that names the blob is committed after it.
/// </summary>
/// <remarks>
/// The last saved state is complete whenever the process dies. The previous blob is removed only after the document names the new one.
/// </remarks>
internal sealed class SiteMemory(IStateStore state, WorkerId owner)
{
    /// <summary>The collection of the documents, one per site.</summary>
    public const string Collection = "sites";

    // Only format 1, or no number, was ever released. The number keeps a later format from being mistaken for damage.
    private const int Format = 1;

    private string? _blob;

    /// <summary>Restores a new site from its stored state. Returns false if none is stored.</summary>
    /// <exception cref="StateException">The state belongs to another job, has a later format, or its file is missing.</exception>
    public async Task<bool> RecallAsync(ISite site, HelperDirectory? directory, CancellationToken cancellationToken)
    {
        if (await state.ReadAsync(Collection, owner.Value, cancellationToken) is not { } json)
        {
            return false;
        }

        var entry = StoredContent.Read(owner.Value, () => JsonSerializer.Deserialize(json, SiteMemoryJson.Default.StoredSite));
        if (entry?.Format > Format)
        {
            throw new StateException(
                $"the stored state of {owner} was written by a later release of FlameEdge "
                    + $"(format {entry.Format}, this one reads {Format}). "
                    + "Use that release, or start in another folder to learn from the beginning"
            );
        }

        _blob = entry?.Blob;
        var bytes = (_blob is null ? null : await state.BlobsOf(owner).ReadAsync(_blob, cancellationToken))
            ?? throw new StateException($"the stored state of {owner} is damaged. Start it in another folder to learn from the beginning");
        StoredContent.Read(owner.Value, () => site.Read(new SnapshotReader(bytes.AsMemory(0, entry?.AheadAt ?? bytes.Length))));
        if (entry?.AheadAt is { } start && site is Site { Ahead: var ahead })
        {
            StoredContent.Read(owner.Value, () => ahead.Read(new SnapshotReader(bytes.AsMemory(start))));
        }

        if (directory is not null && entry!.Trust is { } trust) // Without an entry, the check above has thrown.
        {
            directory.TrustCounts = trust;
        }

        return true;
    }

    /// <summary>Saves the site's current state durably.</summary>
    public async Task KeepAsync(ISite site, HelperDirectory? directory, CancellationToken cancellationToken)
    {
        var writer = new SnapshotWriter();
        site.Write(writer);
        int? aheadAt = null;
        if (site is Site { Ahead: { Specialists.Count: > 0 } ahead })
        {
            aheadAt = (int)writer.Bytes.Length;
            ahead.Write(writer);
        }

        var latest = await state.BlobsOf(owner).PutAsync(writer.Bytes, cancellationToken);
        var entry = new StoredSite(latest, site.Batches, directory?.TrustCounts, Format, aheadAt);
        await state.CommitAsync(
            [
                new StateChange(
                    Collection,
                    owner.Value,
                    JsonSerializer.SerializeToUtf8Bytes(entry, SiteMemoryJson.Default.StoredSite),
                    IsManifest: true
                ),
            ],
            cancellationToken
        );
        if (_blob is { } former && former != latest)
        {
            await state.BlobsOf(owner).DeleteAsync(former, cancellationToken);
        }

        _blob = latest;
    }
}

/// <summary>The document that names a site's stored state.</summary>
/// <param name="Blob">The file.</param>
/// <param name="Batches">Batches learned when it was written.</param>
/// <param name="Trust">The trust in helpers, if the site ranks them itself.</param>
/// <param name="Format">The format of the file; 0 if the document has no number.</param>
/// <param name="AheadAt">The byte of the file at which the help that was borrowed ahead begins; null without such help.</param>
internal sealed record StoredSite(string Blob, long Batches, Dictionary<string, double[]>? Trust, int Format = 0, int? AheadAt = null);

[JsonSourceGenerationOptions(GenerationMode = JsonSourceGenerationMode.Metadata, PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase)]
[JsonSerializable(typeof(StoredSite))]
internal sealed partial class SiteMemoryJson : JsonSerializerContext;
