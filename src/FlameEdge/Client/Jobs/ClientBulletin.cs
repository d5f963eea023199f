using System.Runtime.CompilerServices;
using FlameEdge.Channels;

namespace FlameEdge.Client.Jobs;

/// <summary>Publishes and reads messages over a client's connection, which opens on first use.</summary>
internal sealed class ClientBulletin(ClientConnection connection) : IBulletin
{
    /// <inheritdoc/>
    public async Task PostAsync(BulletinTopic topic, ReadOnlyMemory<byte> json, CancellationToken cancellationToken) =>
        await (await connection.OpenAsync(cancellationToken).ConfigureAwait(false))
            .Bulletin.PostAsync(topic, json, cancellationToken)
            .ConfigureAwait(false);

    /// <inheritdoc/>
    public async Task ClearAsync(BulletinTopic topic, CancellationToken cancellationToken) =>
        await (await connection.OpenAsync(cancellationToken).ConfigureAwait(false))
            .Bulletin.ClearAsync(topic, cancellationToken)
            .ConfigureAwait(false);

    /// <inheritdoc/>
    public async IAsyncEnumerable<Bulletin> WatchAsync(BulletinTopic topic, [EnumeratorCancellation] CancellationToken cancellationToken)
    {
        await connection.WaitAsync(cancellationToken).ConfigureAwait(false);
        var session = await connection.OpenAsync(cancellationToken).ConfigureAwait(false);
        await foreach (var notice in session.Bulletin.WatchAsync(topic, cancellationToken).ConfigureAwait(false))
        {
            yield return notice;
        }
    }

    /// <inheritdoc/>
    public async Task<Bulletin?> ReadAsync(BulletinTopic topic, TimeSpan bound, CancellationToken cancellationToken) =>
        await (await connection.OpenAsync(cancellationToken).ConfigureAwait(false))
            .Bulletin.ReadAsync(topic, bound, cancellationToken)
            .ConfigureAwait(false);
}
