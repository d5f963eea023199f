using FlameEdge.Channels;
using FlameEdge.Channels.InMemory;
using FlameEdge.Federated;
using FlameEdge.Federated.Collecting;
using FlameEdge.Federated.Exchange;
using FlameEdge.Federated.Trees.Growing;
using FlameEdge.Parameters;
using FlameEdge.Parameters.Codecs;
using FlameEdge.State;
using FlameEdge.Testing;
using FlameEdge.Topology;

namespace FlameEdge.Tests.Federated.Trees;

/// <summary>A trainer whose aggregator sends trees with a feature that does not exist.</summary>
public sealed class DamagedModelTests
{
    private static readonly WorkerId s_trainer = new("trainer_0");

    [Fact]
    public async Task A_trainer_refuses_a_damaged_model_and_answers_the_next_one()
    {
        var token = TestContext.Current.CancellationToken;
        var plan = CornerJob.Star();
        using var log = new TestLog();
        await using var backend = new MemoryChannelBackend(new MemoryHub());
        await using var state = new MemoryStateStore();
        var above = await LoneWorker.ContextAsync(backend, plan, new("aggregator_0"), new("trainer"), state);
        var below = await LoneWorker.ContextAsync(backend, plan, s_trainer, new("aggregator"), state);
        await using var channel = above.Channels[new("param")];
        await using var trainer = new SynchronousTrainer(
            below with
            {
                Logger = log.CreateLogger("trainer"),
                LoadAsync = (id, _) => Task.FromResult(CornerJob.Rows(plan.Job.Datasets[id])),
            }
        );
        await channel.JoinAsync(new PeerCard(0), token);
        var running = trainer.Compose().RunAsync(token);
        await using var events = channel.ReceiveAsync(token).GetAsyncEnumerator(token);
        Assert.True(await events.MoveNextAsync());

        await channel.SendAsync(s_trainer, ModelOf(round: 1, plannedFeature: 3), token);
        await log.UntilAsync(line => line.Contains("cannot read the model of round 1", StringComparison.Ordinal));
        await channel.SendAsync(s_trainer, ModelOf(round: 2, plannedFeature: 2), token);

        Assert.True(await events.MoveNextAsync());
        using var answer = Assert.IsType<MessageArrived>(events.Current);
        Assert.Equal((MessageKind.Update, 2), (answer.Message.Kind, answer.Message.Round));
        var end = FederatedJson.Write(new EndHead("run", "completed", null), FederatedJson.Default.EndHead);
        await channel.SendAsync(s_trainer, new Message { Kind = MessageKind.End, Head = end }, token);
        await running;
    }

    private static Message ModelOf(int round, int plannedFeature)
    {
        var model = new ParameterSet(new TreeShape(CornerJob.Trees, 3, Features: 3, Outputs: 2).Model);
        model.Values[model.Layout.Entries.Single(entry => entry.Name == "plan").Offset] = plannedFeature;
        var head = new RoundTerms("run", round, model.ContentHash(), SumStep.For(1024, 1024)).Head(TimeSpan.FromMinutes(10), null);
        return new()
        {
            Kind = MessageKind.Model,
            Round = round,
            Head = FederatedJson.Write(head, FederatedJson.Default.ModelHead),
            Body = ModelWriter.Encode(UpdateCodec.Plain, model),
        };
    }
}
