using System.Buffers;
using System.Collections.Immutable;
using System.Text;
using FlameEdge.LiteDb;
using FlameEdge.State;
using FlameEdge.Testing;
using FlameEdge.Topology;
using Microsoft.Extensions.Logging.Abstractions;

namespace FlameEdge.Tests.Hosting.PowerCuts;

/// <summary>A real store that records a power cut of each kind at each flush, with what it had acknowledged by then.</summary>
internal sealed class RecordedState : IStateStore
{
    private readonly TemporaryFolder _folder = new();
    private readonly Random _random = new(70);
    private readonly List<PowerCut> _cuts = [];
    private readonly Lock _gate = new();
    private readonly RecordedFolder _disk;
    private readonly LiteDbStateStore _store;
    private ImmutableSortedDictionary<string, string> _acknowledged = ImmutableSortedDictionary.Create<string, string>(
        StringComparer.Ordinal
    );
    private ImmutableSortedDictionary<string, string>? _committing;
    private ImmutableHashSet<PowerCut.Blob> _blobs = [];

    /// <param name="isIgnored">True for a path whose flushes do nothing; null for none.</param>
    public RecordedState(Func<string, bool>? isIgnored = null)
    {
        Assert.SkipUnless(OperatingSystem.IsLinux(), "only Linux names the file of a handle");
        _disk = new(_folder.Path, Record, isIgnored ?? (static _ => false));
        _store = LiteDbStateStore.Open(_folder["state"], NullLogger.Instance);
    }

    /// <summary>Closes the store, which takes a last checkpoint, and returns all cuts.</summary>
    public async Task<IReadOnlyList<PowerCut>> EndAsync()
    {
        await _store.DisposeAsync();
        _disk.Look();
        Record();
        return _cuts;
    }

    public IBlobStore BlobsOf(WorkerId worker) => Alone(() => new Blobs(this, worker, _store.BlobsOf(worker)));

    public ValueTask<byte[]?> ReadAsync(string collection, string key, CancellationToken cancellationToken) =>
        new(Alone(() => Now(_store.ReadAsync(collection, key, cancellationToken))));

    public ValueTask<IReadOnlyList<KeyValuePair<string, byte[]>>> ListAsync(string collection, CancellationToken cancellationToken) =>
        new(Alone(() => Now(_store.ListAsync(collection, cancellationToken))));

    public ValueTask CommitAsync(IReadOnlyList<StateChange> changes, CancellationToken cancellationToken)
    {
        lock (_gate)
        {
            var after = _committing = changes.Aggregate(_acknowledged, static (rows, change) =>
                change.Document is { } json
                    ? rows.SetItem($"{change.Collection}/{change.Key}", Encoding.UTF8.GetString(json.Span))
                    : rows.Remove($"{change.Collection}/{change.Key}")
            );
            var commit = _store.CommitAsync(changes, CancellationToken.None).AsTask();
            Assert.True(commit.IsCompletedSuccessfully, commit.Exception?.ToString());
            (_acknowledged, _committing) = (after, null);
            _disk.Look();
            return default;
        }
    }

    public async ValueTask DisposeAsync()
    {
        await _store.DisposeAsync();
        _disk.Dispose();
        _folder.Dispose();
    }

    // A store that has one caller at a time never waits.
    private static T Now<T>(ValueTask<T> work) => work.AsTask().GetAwaiter().GetResult();

    // One caller at a time, so that no file changes while the folder is read.
    private T Alone<T>(Func<T> work)
    {
        lock (_gate)
        {
            return work();
        }
    }

    private void Record() =>
        _cuts.AddRange(
            Enum.GetValues<Loss>().Select(loss => new PowerCut(loss, _disk.Cut(loss, _random), _acknowledged, _committing, _blobs))
        );

    private sealed class Blobs(RecordedState state, WorkerId worker, IBlobStore inner) : IChecksumBlobStore
    {
        public ValueTask<string> PutAsync(ReadOnlySequence<byte> content, CancellationToken cancellationToken) =>
            Add(() => inner.PutAsync(content, cancellationToken), isAcknowledged: true);

        public ValueTask<string> PutWithChecksumAsync(ReadOnlySequence<byte> content, CancellationToken cancellationToken) =>
            Add(() => IChecksumBlobStore.PutAsync(inner, content, cancellationToken), isAcknowledged: false);

        public void Flush()
        {
            lock (state._gate)
            {
                ((IChecksumBlobStore)inner).Flush();
            }
        }

        public ValueTask<byte[]?> ReadAsync(string hash, CancellationToken cancellationToken) => inner.ReadAsync(hash, cancellationToken);

        public ValueTask<BlobContent?> OpenAsync(string hash, CancellationToken cancellationToken) =>
            inner.OpenAsync(hash, cancellationToken);

        public ValueTask<IReadOnlyList<string>> ListAsync(CancellationToken cancellationToken) => inner.ListAsync(cancellationToken);

        public ValueTask DeleteAsync(string hash, CancellationToken cancellationToken)
        {
            lock (state._gate)
            {
                state._blobs = state._blobs.Except(state._blobs.Where(blob => blob.Worker == worker && blob.Name == hash));
                return inner.DeleteAsync(hash, cancellationToken);
            }
        }

        private ValueTask<string> Add(Func<ValueTask<string>> put, bool isAcknowledged)
        {
            lock (state._gate)
            {
                var name = Now(put());
                state._blobs = state._blobs.Add(new(worker, name, isAcknowledged));
                return new(name);
            }
        }
    }
}
