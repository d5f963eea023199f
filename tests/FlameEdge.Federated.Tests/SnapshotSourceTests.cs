using System.Buffers;
using System.Buffers.Binary;
using System.Text.Json.Nodes;
using FlameEdge.Federated;
using FlameEdge.Federated.Exchange;
using FlameEdge.Federated.Stopping;
using FlameEdge.Rounds;
using FlameEdge.State;
using FlameEdge.Topology;

namespace FlameEdge.Tests.Federated;

/// <summary>A snapshot whose parts are kept from one to the next, against one written from the state at once.</summary>
public sealed class SnapshotSourceTests
{
    private static readonly WorkerId s_top = new("aggregator_0");
    private readonly MemoryStateStore _state = new();
    private int _committed;

    [Fact]
    public async Task Each_snapshot_has_the_bytes_of_one_that_is_written_at_once()
    {
        var source = new SnapshotSource(_state, s_top);
        Assert.Null(await source.TakeAsync(TestContext.Current.CancellationToken));
        foreach (var round in new[] { 0, 1, 2, 3, 200, 201, 600 })
        {
            await CommitAsync("first", round);
            await AssertWholeAsync(source, round);
        }

        // Scored later: the newest record is written again.
        await SaveAsync("first", 600, Result(600) with { Accuracy = 0.25 });
        await AssertWholeAsync(source, 600);
    }

    [Fact]
    public async Task Rounds_of_another_run_or_taken_over_from_another_worker_take_the_place_of_those_before()
    {
        var source = new SnapshotSource(_state, s_top);
        await CommitAsync("first", 20);
        await AssertWholeAsync(source, 20);

        await SaveAsync(
            "first",
            30,
            Result(30),
            [.. Enumerable.Range(1, 29).Select(round => new Checkpoints(_state, s_top).Again(Result(round) with { Seconds = 9 }))]
        );
        await AssertWholeAsync(source, 30);

        var former = await _state.ListAsync("checkpoints", TestContext.Current.CancellationToken);
        await SaveAsync("second", 0, null, [.. former.Select(entry => new StateChange("checkpoints", entry.Key, null))]);
        await AssertWholeAsync(source, 0);
    }

    [Theory]
    [InlineData(40, false)]
    [InlineData(5_000_000, false)]
    [InlineData(5_000_000, true)]
    public async Task The_best_model_moves_with_the_aggregator(int bytes, bool hasCopy)
    {
        var token = TestContext.Current.CancellationToken;
        var moved = new MemoryStateStore();
        Dictionary<string, byte[]> models = [];
        var checkpoint = new Checkpoint
        {
            Run = "first",
            Round = 2,
            Blob = await PutAsync(2),
            Held = hasCopy ? await PutAsync(3) : null,
            Stop = new() { Best = new KeptRound(Result(1), await PutAsync(1)) },
            Samples = [],
        };
        await new Checkpoints(_state, s_top).SaveAsync(checkpoint, Result(2), [], token);

        var snapshot = (await new SnapshotSource(_state, s_top).TakeAsync(token))!.ToSequence().ToArray();
        await RunSnapshot.PutAsync(moved, s_top, snapshot, token);

        Assert.True(RunSnapshot.ModelOf(snapshot).Span.SequenceEqual(models[checkpoint.Blob]));
        foreach (var (blob, model) in models)
        {
            var found = await moved.BlobsOf(s_top).ReadAsync(blob, token);
            Assert.True(model.AsSpan().SequenceEqual(found), $"model {model[0]}");
        }

        async Task<string> PutAsync(byte value)
        {
            var model = Enumerable.Repeat(value, bytes).ToArray();
            var blob = await _state.BlobsOf(s_top).PutAsync(new(model), token);
            models[blob] = model;
            return blob;
        }
    }

    private async Task AssertWholeAsync(SnapshotSource source, int round)
    {
        var taken = await source.TakeAsync(TestContext.Current.CancellationToken);
        var content = taken!.ToSequence().ToArray();

        Assert.Equal(round, taken.Round);
        Assert.Equal(await WriteAsync(round), content);
        Assert.Equal(Convert.ToHexStringLower(System.Security.Cryptography.SHA256.HashData(content)), taken.Hash);
    }

    private async Task<byte[]> WriteAsync(int round)
    {
        var rounds = new JsonObject();
        foreach (var (key, json) in await _state.ListAsync("rounds", TestContext.Current.CancellationToken))
        {
            if (string.CompareOrdinal(key, $"aggregator_0.{round:D8}") <= 0)
            {
                rounds[key] = JsonNode.Parse(json);
            }
        }

        var checkpoint = await _state.ReadAsync("checkpoints", $"aggregator_0.{round:D8}", TestContext.Current.CancellationToken);
        var head = System.Text.Encoding.UTF8.GetBytes(
            new JsonObject
            {
                ["worker"] = "aggregator_0",
                ["key"] = $"aggregator_0.{round:D8}",
                ["checkpoint"] = JsonNode.Parse(checkpoint),
                ["rounds"] = rounds,
                ["description"] = new JsonObject { ["rounds"] = new JsonObject(), ["unit"] = "µm" },
            }.ToJsonString()
        );
        var length = new byte[4];
        BinaryPrimitives.WriteInt32LittleEndian(length, head.Length);
        return [.. length, .. head, .. Model(round)];
    }

    private async Task CommitAsync(string run, int last)
    {
        await _state.CommitAsync(
            [new StateChange("descriptions", "aggregator_0", "{\"rounds\":{},\"unit\":\"\\u00B5m\"}"u8.ToArray())],
            TestContext.Current.CancellationToken
        );
        for (; _committed <= last; _committed++)
        {
            await SaveAsync(run, _committed, _committed == 0 ? null : Result(_committed));
        }
    }

    private async Task SaveAsync(string run, int round, RoundResult? result, IReadOnlyList<StateChange>? also = null)
    {
        var blob = await _state.BlobsOf(s_top).PutAsync(new(Model(round)), TestContext.Current.CancellationToken);
        await new Checkpoints(_state, s_top).SaveAsync(
            new Checkpoint
            {
                Run = run,
                Round = round,
                Blob = blob,
                Samples = new() { ["trainer_0"] = 60 },
            },
            result,
            also ?? [],
            TestContext.Current.CancellationToken
        );
    }

    private static byte[] Model(int round) => [.. Enumerable.Repeat((byte)round, 40)];

    private static RoundResult Result(int round) =>
        new()
        {
            Round = round,
            Outcome = RoundOutcome.Completed,
            Base = "before",
            Model = "after",
            Verdicts = [],
            Seconds = 1.0 / round,
        };
}
