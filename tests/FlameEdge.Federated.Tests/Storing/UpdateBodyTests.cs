using System.Buffers;
using System.Text;
using FlameEdge.Diagnostics;
using FlameEdge.Federated.Collecting;
using FlameEdge.Federated.Exchange;
using FlameEdge.Parameters;
using FlameEdge.State;
using FlameEdge.Testing;
using FlameEdge.Topology;

namespace FlameEdge.Tests.Federated.Storing;

/// <summary>Small updates are stored in their rows, large ones in files.</summary>
public sealed class UpdateBodyTests : IAsyncDisposable
{
    private static readonly WorkerId s_owner = new("middle_0");
    private readonly MemoryStateStore _state = new();

    private static CancellationToken Stop => TestContext.Current.CancellationToken;

    public ValueTask DisposeAsync() => _state.DisposeAsync();

    [Theory]
    [InlineData(0, 0)]
    [InlineData(16_384, 0)]
    [InlineData(16_385, 1)]
    public async Task An_aggregator_reads_the_bytes_that_it_has_stored(int length, int files)
    {
        var body = Body(length);
        var store = new UpdateStore(_state, s_owner);

        var update = await store.AddAsync(Update(), new(body), Stop);
        await store.CommitAsync(Stop);
        await BlobSweep.RunAsync(_state, s_owner, Stop);

        using var opened = await store.OpenAsync(update, Stop);
        Assert.Equal(body, opened?.Bytes.ToArray());
        Assert.Equal(body, Assert.Single(await LoadAsync()));
        Assert.Equal(files, (await _state.BlobsOf(s_owner).ListAsync(Stop)).Count);
    }

    [Theory]
    [InlineData(0, 0)]
    [InlineData(16_384, 0)]
    [InlineData(16_385, 1)]
    public async Task An_outbox_has_the_bytes_of_its_last_update_and_no_file_of_the_one_before(int length, int files)
    {
        var body = Body(length);
        var outbox = new LastUpdateStore(_state, s_owner);
        var head = new UpdateHead
        {
            Run = "run",
            Base = "base",
            Samples = 4,
        };
        await outbox.SaveAsync(1, head, new(Body(20_000)), null, null, [], Stop);

        await outbox.SaveAsync(2, head, new(body), null, null, [], Stop);

        var request = new RoundTerms("run", 2, "base", SumStep.For(100, 10)).Head(TimeSpan.Zero, null, default);
        Assert.Equal(body, (await outbox.FindAsync(request, 2, Stop))?.Body.ToArray());
        Assert.Equal(files, (await _state.BlobsOf(s_owner).ListAsync(Stop)).Count);
    }

    [Fact]
    public async Task An_outbox_on_disk_keeps_one_file_also_after_a_restart()
    {
        using var folder = new TemporaryFolder();
        await using var state = new StateWithFiles(_state, new(folder.Path));
        var head = new UpdateHead
        {
            Run = "run",
            Base = "base",
            Samples = 4,
        };
        var outbox = new LastUpdateStore(state, s_owner);
        foreach (var (round, writer) in new[] { outbox, outbox, new LastUpdateStore(state, s_owner), outbox }.Index())
        {
            var body = Body(20_000 + round);

            var entry = await writer.SaveAsync(round, head, new(body), null, null, [], Stop);

            Assert.Equal([entry.Blob], await state.BlobsOf(s_owner).ListAsync(Stop));
            Assert.Equal(body, await state.BlobsOf(s_owner).ReadAsync(entry.Blob, Stop));
        }
    }

    [Fact]
    public async Task No_row_names_an_update_whose_file_cannot_be_flushed()
    {
        using var folder = new TemporaryFolder();
        await using var state = new StateWithFiles(_state, new(folder.Path));
        var store = new UpdateStore(state, s_owner);
        await store.AddAsync(Update(), new(Body(20_000)), Stop);
        File.Delete(Assert.Single(Directory.GetFiles(folder.Path)));

        await Assert.ThrowsAsync<StateException>(async () => await store.CommitAsync(Stop));

        Assert.Empty(await state.ListAsync(UpdateStore.Collection, Stop));
    }

    [Fact]
    public async Task A_small_update_that_a_released_version_has_put_into_a_file_is_read()
    {
        var body = Body(100);
        var blob = await _state.BlobsOf(s_owner).PutAsync(new(body), Stop);
        var row = $$"""{"member":"trainer_0","round":1,"run":"run","base":"base","samples":4,"blob":"{{blob}}"}""";
        await _state.CommitAsync([new("updates", "middle_0.trainer_0", Encoding.UTF8.GetBytes(row))], Stop);

        await BlobSweep.RunAsync(_state, s_owner, Stop);

        Assert.Equal(body, Assert.Single(await LoadAsync()));
    }

    private static StoredUpdate Update() =>
        new()
        {
            Member = "trainer_0",
            Round = 1,
            Run = "run",
            Base = "base",
            Samples = 4,
            Blob = string.Empty,
        };

    private static byte[] Body(int length)
    {
        var body = new byte[length];
        new Random(length).NextBytes(body);
        return body;
    }

    private async Task<List<byte[]>> LoadAsync()
    {
        var bodies = new List<byte[]>();
        await new UpdateStore(_state, s_owner).LoadAsync(_ => true, (_, body) => bodies.Add(body.ToArray()), Stop);
        return bodies;
    }

    private sealed class StateWithFiles(IStateStore rows, FileBlobStore files) : IStateStore
    {
        public IBlobStore BlobsOf(WorkerId worker) => files;

        public ValueTask<byte[]?> ReadAsync(string collection, string key, CancellationToken cancellationToken) =>
            rows.ReadAsync(collection, key, cancellationToken);

        public ValueTask<IReadOnlyList<KeyValuePair<string, byte[]>>> ListAsync(string collection, CancellationToken cancellationToken) =>
            rows.ListAsync(collection, cancellationToken);

        public ValueTask CommitAsync(IReadOnlyList<StateChange> changes, CancellationToken cancellationToken) =>
            rows.CommitAsync(changes, cancellationToken);

        public ValueTask DisposeAsync() => ValueTask.CompletedTask;
    }
}
