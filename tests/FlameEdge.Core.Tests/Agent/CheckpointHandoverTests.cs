using System.Buffers;
using System.Threading.Channels;
using FlameEdge.Agent;
using FlameEdge.Control.Content;
using FlameEdge.Control.Fleet;
using FlameEdge.Federated.Exchange;
using FlameEdge.Rounds;
using FlameEdge.State;
using FlameEdge.Testing;
using FlameEdge.Topology;

namespace FlameEdge.Tests.Agent;

/// <summary>What an aggregator's agent offers the controller while the job runs.</summary>
[Collection(VirtualClock.Alone)]
public sealed class CheckpointHandoverTests
{
    private static readonly WorkerId s_top = new("aggregator_0");
    private readonly Channel<CheckpointNote> _notes = Channel.CreateUnbounded<CheckpointNote>();
    private readonly MemoryStateStore _state = new();
    private readonly VirtualClock _time = new();
    private readonly byte[] _model = new byte[400];

    [Fact]
    public async Task A_later_snapshot_costs_what_was_added_and_comes_after_ten_seconds()
    {
        using var stopping = CancellationTokenSource.CreateLinkedTokenSource(TestContext.Current.CancellationToken);
        var handover = new CheckpointHandover(_state, s_top, (note, token) => _notes.Writer.WriteAsync(note, token).AsTask(), _time);
        for (var round = 1; round <= 300; round++)
        {
            await CommitAsync(round);
        }

        handover.RoundEnded(s_top, Result(300));
        var running = handover.RunAsync(stopping.Token);
        var first = await NoteAsync();
        var known = handover.Find(first.Hash)!.Value.ToArray(); // Offered just now.

        await CommitAsync(301);
        handover.RoundEnded(s_top, Result(301));
        _time.Pass(TimeSpan.FromSeconds(9));
        Assert.False(_notes.Reader.TryRead(out _));
        _time.Pass(TimeSpan.FromSeconds(1));

        var second = await NoteAsync();
        Assert.Equal((300, 301), (first.Round, second.Round));
        Assert.Null(handover.Difference(second.Hash, new string('0', 64)));
        Assert.Null(handover.Find(new string('0', 64)));
        var difference = handover.Difference(second.Hash, first.Hash);
        Assert.Equal(handover.Find(second.Hash)!.Value.ToArray(), ContentDifference.Apply(new(known), difference)!.Value.ToArray());
        Assert.True(difference!.Length < 2000 && known.Length > 50_000, $"{difference.Length} of {known.Length} bytes");

        await stopping.CancelAsync();
        await running;
    }

    private async Task<CheckpointNote> NoteAsync() =>
        await _notes.Reader.ReadAsync(TestContext.Current.CancellationToken).AsTask().WaitAsync(Eventually.Limit);

    private async Task CommitAsync(int round)
    {
        _model[round % _model.Length]++;
        var blob = await _state.BlobsOf(s_top).PutAsync(new(_model.ToArray()), TestContext.Current.CancellationToken);
        await new Checkpoints(_state, s_top).SaveAsync(
            new Checkpoint
            {
                Run = "run",
                Round = round,
                Blob = blob,
                Samples = [],
            },
            Result(round),
            [],
            TestContext.Current.CancellationToken
        );
    }

    private static RoundResult Result(int round) =>
        new()
        {
            Round = round,
            Outcome = RoundOutcome.Completed,
            Base = "before",
            Model = "after",
            Verdicts = [],
            Accuracy = 1.0 / round,
        };
}
