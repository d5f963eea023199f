using System.Buffers;
using System.Text.Json;
using FlameEdge.Collaborative.Live;
using FlameEdge.Collaborative.Packets;
using FlameEdge.Collaborative.Snapshots;
using FlameEdge.Diagnostics;
using FlameEdge.State;
using FlameEdge.Topology;

namespace FlameEdge.Collaborative.Roles;

/// <summary>
/// Stores the state of a live site's relative specialists. It uses a separate key, so that the site's snapshot keeps its format.
/// </summary>
internal sealed class RelativeMemory(IStateStore state, WorkerId owner)
{
    private const string Collection = "relative_sites";

    // In format 2 the packets can have ranges.
    private const int Format = 2;
    private string? _blob;
    private ulong? _content;

    /// <summary>Restores the specialists. Without a stored state they are made from the stored answers.</summary>
    /// <exception cref="StateException">The stored state has a later format, or does not fit the job.</exception>
    public async Task RecallAsync(SharedSite site, CancellationToken cancellationToken)
    {
        if (
            await state.ReadAsync(Collection, owner.Value, cancellationToken) is not { } json
            || StoredContent.Read(owner.Value, () => JsonSerializer.Deserialize(json, SiteMemoryJson.Default.StoredSite)) is not { } entry
        )
        {
            return;
        }

        if (entry.Format > Format)
        {
            throw new StateException(
                $"the relative specialists of {owner} were stored by a later release of FlameEdge (format {entry.Format}, "
                    + $"this one reads {Format}). Use that release, or start in another folder to learn from the beginning"
            );
        }

        _blob = entry.Blob;
        if (await state.BlobsOf(owner).ReadAsync(entry.Blob, cancellationToken) is { } bytes)
        {
            StoredContent.Read(owner.Value, () => site.WithRelative(relative => relative.Read(new SnapshotReader(bytes))));
        }
    }

    /// <summary>Saves the specialists' state durably, if it has changed.</summary>
    public async Task KeepAsync(SharedSite site, CancellationToken cancellationToken)
    {
        var writer = new SnapshotWriter();
        site.WithRelative(relative =>
        {
            relative.Write(writer);
            relative.IsUnsaved = false;
        });
        var content = PacketWriter.ContentHash(writer.Bytes.ToArray());
        if (writer.Bytes.IsEmpty || content == _content)
        {
            return;
        }

        var latest = await state.BlobsOf(owner).PutAsync(writer.Bytes, cancellationToken);
        var entry = JsonSerializer.SerializeToUtf8Bytes(new(latest, site.Batches, null, Format), SiteMemoryJson.Default.StoredSite);
        await state.CommitAsync([new StateChange(Collection, owner.Value, entry, IsManifest: true)], cancellationToken);
        if (_blob is { } former && former != latest)
        {
            await state.BlobsOf(owner).DeleteAsync(former, cancellationToken);
        }

        _blob = latest;
        _content = content;
    }
}
