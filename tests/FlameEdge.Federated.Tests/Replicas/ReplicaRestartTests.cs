using System.Buffers;
using FlameEdge.Channels;
using FlameEdge.Channels.InMemory;
using FlameEdge.Federated.Collecting;
using FlameEdge.Federated.Exchange;
using FlameEdge.Federated.Replicas;
using FlameEdge.Parameters;
using FlameEdge.Parameters.Codecs;
using FlameEdge.State;
using FlameEdge.Topology;

namespace FlameEdge.Tests.Federated.Replicas;

/// <summary>A replica that is restarted in the midst of a round, while some of its trainers are gone for good.</summary>
public sealed class ReplicaRestartTests : IAsyncDisposable
{
    private static readonly ParameterLayout s_layout = ParameterLayout.Of([("w", [2], ParameterKind.Trainable)]);
    private static readonly RoundTerms s_terms = new("run", 1, "base", SumStep.For(100, 10));
    private static readonly TimeSpan s_bound = TimeSpan.FromSeconds(60);
    private static readonly WorkerId s_self = ReplicatedJobs.Middle(0);
    private static readonly WorkerId s_other = ReplicatedJobs.Middle(1);

    // Those that would belong to the other replica if it were not for their choice: two that leave, and one that works with it.
    private static readonly WorkerId[] s_ofOther = [.. TrainersOf(s_other).Take(3)];
    private static readonly WorkerId[] s_gone = s_ofOther[..2];
    private static readonly WorkerId[] s_staying = [.. TrainersOf(s_self).Take(2)];
    private readonly MemoryChannelBackend _backend = new(new MemoryHub());
    private readonly MemoryStateStore _state = new();
    private readonly JobPlan _plan = PlanOf([s_self, s_other, .. s_ofOther, .. s_staying]);

    [Fact]
    public async Task Updates_of_before_count_for_the_quorum_as_well_as_those_it_still_waits_for()
    {
        var staying = await Task.WhenAll(s_staying.Select(trainer => JoinAsync(trainer, s_self)));
        await JoinAsync(s_ofOther[2], s_other);
        var gone = await Task.WhenAll(s_gone.Select(trainer => JoinAsync(trainer, s_self)));
        using (var death = new CancellationTokenSource())
        {
            var first = CollectAsync(incarnation: 1, [.. s_ofOther, .. s_staying], death.Token);
            Assert.Equal(["counted", "counted"], await Task.WhenAll(gone.Select(channel => AnswerAsync(channel, incarnation: 1))));
            await death.CancelAsync();
            await Assert.ThrowsAnyAsync<OperationCanceledException>(() => first);
        }

        await Task.WhenAll(gone.Select(channel => channel.LeaveAsync(CancellationToken.None)));
        var second = CollectAsync(incarnation: 2, [s_ofOther[2], .. s_staying], TestContext.Current.CancellationToken);
        var answers = Task.WhenAll(staying.Select(channel => AnswerAsync(channel, incarnation: 2)));
        var round = await second;

        // An eager round ends with its quorum, here all four. It would end at once if the two stored updates met the quorum of the two
        // trainers that are there.
        Assert.Equal(
            s_gone.Concat(s_staying).Select(trainer => trainer.Value).Order(),
            round.Counted.Select(update => update.Member).Order()
        );
        Assert.Equal(4, round.Goal);
        Assert.Equal(["counted", "counted"], await answers);
    }

    public ValueTask DisposeAsync() => _backend.DisposeAsync();

    private static IEnumerable<WorkerId> TrainersOf(WorkerId replica) =>
        Enumerable
            .Range(0, 100)
            .Select(index => new WorkerId($"trainer_{index}"))
            .Where(trainer => Rendezvous.Of(trainer, [s_self, s_other]) == replica);

    private static JobPlan PlanOf(IReadOnlyList<WorkerId> workers)
    {
        var all = ReplicatedJobs.Plan(
            100,
            2,
            new RoundSpec
            {
                Count = 1,
                Eager = true,
                Deadline = s_bound,
            },
            new TrainingSpec()
        );
        return new(all.Job, [.. all.Workers.Where(worker => workers.Contains(worker.Id))]);
    }

    // One life of the replica: it takes its trainers, sends the model and collects.
    private async Task<CollectedRound> CollectAsync(long incarnation, IReadOnlyList<WorkerId> present, CancellationToken cancellationToken)
    {
        var context = await LoneWorker.ContextAsync(_backend, _plan, s_self, new("trainer"), _state, incarnation);
        await using var channel = context.Channels[new("param")];
        await using var inbox = new ChannelInbox(channel, TimeProvider.System);
        await using var collector = new RoundCollector(context, inbox);
        await collector.OpenAsync(cancellationToken);
        while (!present.All(inbox.Present.ContainsKey))
        {
            await inbox.NextAsync(null, cancellationToken);
        }

        return await collector.CollectAsync(
            s_terms,
            OutgoingModel.Complete(s_terms.Base, Body()),
            s_layout,
            s_bound,
            minimum: 1,
            cancellationToken
        );
    }

    private async Task<IChannel> JoinAsync(WorkerId trainer, WorkerId replica)
    {
        var context = await LoneWorker.ContextAsync(_backend, _plan, trainer, new("middle"), new MemoryStateStore());
        var channel = context.Channels[new("param")];
        await channel.JoinAsync(new PeerCard(4) { Replica = new(replica.Value) }, TestContext.Current.CancellationToken);
        return channel;
    }

    // Answers the model of one life of the replica with an update; what the replica says of it.
    private static async Task<string> AnswerAsync(IChannel channel, long incarnation)
    {
        using var bound = new CancellationTokenSource(s_bound);
        await foreach (var item in channel.ReceiveAsync(bound.Token))
        {
            using var arrived = item as MessageArrived;
            if (arrived?.Incarnation != incarnation)
            {
                continue;
            }

            switch (arrived.Message.Kind)
            {
                case MessageKind.Model:
                    var head = FederatedJson.Write(
                        new UpdateHead
                        {
                            Run = s_terms.Run,
                            Base = s_terms.Base,
                            Samples = 4,
                        },
                        FederatedJson.Default.UpdateHead
                    );
                    await channel.SendAsync(
                        s_self,
                        new Message
                        {
                            Kind = MessageKind.Update,
                            Round = s_terms.Round,
                            Head = head,
                            Body = Body(),
                        },
                        bound.Token
                    );
                    break;
                case MessageKind.Verdict:
                    return FederatedJson.Read(arrived.Message.Head.Span, FederatedJson.Default.VerdictHead).Answer;
            }
        }

        throw new InvalidOperationException("the channel ended without a verdict");
    }

    private static ReadOnlySequence<byte> Body()
    {
        var body = new ArrayBufferWriter<byte>();
        UpdateCodec.Plain.Encode(s_layout, [1, -2], body);
        return new(body.WrittenMemory);
    }
}
