using FlameEdge.Channels;
using FlameEdge.Channels.InMemory;
using FlameEdge.Federated.Exchange;
using FlameEdge.Federated.Replicas;
using FlameEdge.Rounds;
using FlameEdge.State;
using FlameEdge.Testing;
using FlameEdge.Topology;
using FlameEdge.Waiting;

namespace FlameEdge.Tests.Federated.Replicas;

/// <summary>One replica has all trainers, and the other has abstained. Gates set the order of events; no deadline is reached.</summary>
public sealed class ReplicaTakeoverTests : IAsyncDisposable
{
    private const int RowsOfTrainer = 40;
    private static readonly WorkerId s_top = new("aggregator_0");
    private static readonly WorkerId s_idle = ReplicatedJobs.Middle(0);
    private static readonly WorkerId s_busy = ReplicatedJobs.Middle(1);
    private static readonly WorkerId[] s_trainers =
    [
        .. Enumerable
            .Range(0, 100)
            .Select(index => new WorkerId($"trainer_{index}"))
            .Where(trainer => Rendezvous.Of(trainer, [s_idle, s_busy]) == s_busy)
            .Take(3),
    ];

    private readonly JobPlan _plan = PlanOfOneRound();
    private readonly MemoryHub _hub = new();
    private readonly ChannelGates _gates = new();
    private readonly RecordingObserver _observer = new();
    private readonly Dictionary<WorkerId, MemoryStateStore> _states = [];
    private readonly Dictionary<WorkerId, (Task Run, CancellationTokenSource Death)> _running = [];

    public enum Death
    {
        BeforeTrainersHaveTheModel,
        WhileTrainersSend,
        WithAllUpdatesStored,
    }

    [Theory]
    [InlineData(Death.BeforeTrainersHaveTheModel, true)]
    [InlineData(Death.WhileTrainersSend, true)]
    [InlineData(Death.WithAllUpdatesStored, true)]
    [InlineData(Death.BeforeTrainersHaveTheModel, false)]
    [InlineData(Death.WhileTrainersSend, false)]
    [InlineData(Death.WithAllUpdatesStored, false)]
    public async Task A_replica_without_trainers_takes_over_the_round_of_one_that_dies(Death death, bool isAbstentionFirst)
    {
        var abstention = _gates.Hold(sent => sent.From == s_idle && sent.Kind == MessageKind.Update);
        await RunUntilAsync(death);
        await Eventually.HoldsAsync(() => abstention.Count == 1);
        if (isAbstentionFirst)
        {
            abstention.Open();
            await AnsweredAsync(s_idle);
        }

        await KillAsync(s_busy);
        abstention.Open();

        await RequireAllCountedOnceAsync(via: s_idle);
    }

    [Fact]
    public async Task A_takeover_waits_for_trainers_that_learn_late_of_the_loss()
    {
        await RunUntilAsync(Death.WhileTrainersSend);
        await AnsweredAsync(s_idle);
        var choices = _gates.Hold(sent => s_trainers.Contains(sent.From) && sent.Card is not null);

        await KillAsync(s_busy);
        await Eventually.HoldsAsync(() => _gates.Passed.Any(sent => sent.To == s_idle && sent.Kind == MessageKind.Model));
        choices.Open();

        await RequireAllCountedOnceAsync(via: s_idle);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task No_update_counts_twice_when_the_lost_replica_comes_back(bool isTopRestarted)
    {
        var upload = await RunUntilAsync(Death.WithAllUpdatesStored);
        await AnsweredAsync(s_idle);
        var takenOver = _gates.Hold(sent => sent.From == s_idle && sent.Kind == MessageKind.Report);
        await KillAsync(s_busy);
        await Eventually.HoldsAsync(() => takenOver.Count == 1);

        // Both replicas hold the mean of all trainers now.
        upload.Open();
        Start(s_busy);
        await AnsweredAsync(s_busy);
        if (isTopRestarted)
        {
            await KillAsync(s_top);
            Start(s_top);
        }

        takenOver.Open();

        var round = await RequireAllCountedOnceAsync(via: s_busy);
        Assert.Equal(Verdict.NotSelected, round.Verdicts.Single(verdict => verdict.Worker == s_idle.Value).Verdict);
    }

    [Fact]
    public async Task Trainers_that_change_to_a_replica_after_it_has_abstained_are_counted()
    {
        // Here they begin with the replica that they do not prefer, and announce the change too late for the other.
        await StartTrainersWithAsync(s_idle);
        var choices = _gates.Hold(sent => s_trainers.Contains(sent.From) && sent.Card is not null);
        _gates.Hold(sent => sent.From == s_idle && sent.Kind == MessageKind.Model);
        Start(s_busy);
        Start(s_top);
        await AnsweredAsync(s_busy);

        choices.Open();

        await RequireAllCountedOnceAsync(via: s_busy);
    }

    public async ValueTask DisposeAsync()
    {
        foreach (var worker in _running.Keys.ToList())
        {
            await KillAsync(worker);
        }
    }

    private static JobPlan PlanOfOneRound()
    {
        var rounds = new RoundSpec
        {
            Count = 1,
            Deadline = TimeSpan.FromHours(1),
            Patience = TimeSpan.FromHours(1),
        };
        var all = ReplicatedJobs.Plan(
            100,
            2,
            rounds,
            new TrainingSpec
            {
                LearningRate = 0.5,
                Steps = 3,
                BatchSize = null,
            }
        );
        return new(all.Job, [.. all.Workers.Where(worker => worker.Dataset is null || s_trainers.Contains(worker.Id))]);
    }

    // Returns the gate that stops the busy replica's round.
    private async Task<ChannelGates.Gate> RunUntilAsync(Death death)
    {
        var gate = _gates.Hold(sent =>
            death switch
            {
                Death.BeforeTrainersHaveTheModel => sent.From == s_busy && sent.Kind == MessageKind.Model,
                Death.WhileTrainersSend => sent.To == s_busy && sent.Kind == MessageKind.Update,
                _ => sent.From == s_busy && sent.Kind == MessageKind.Report,
            }
        );
        await StartTrainersWithAsync(s_busy);
        Start(s_idle);
        Start(s_top);
        await Eventually.HoldsAsync(() => gate.Count == (death == Death.WithAllUpdatesStored ? 1 : s_trainers.Length));
        return gate;
    }

    private Task StartTrainersWithAsync(WorkerId replica)
    {
        Start(replica);
        Array.ForEach(s_trainers, Start);
        return Eventually.HoldsAsync(() =>
            s_trainers.All(trainer => _gates.Passed.Any(sent => sent.From == trainer && sent.Card?.Replica?.With == replica.Value))
        );
    }

    private void Start(WorkerId worker)
    {
        _states.TryAdd(worker, new());
        var job = new InMemoryJob(_plan)
        {
            Workers = [worker],
            Hub = _hub,
            State = _states[worker],
            Observer = _observer,
            Around = _gates.Around,
        };
        var death = new CancellationTokenSource();
        _running.Add(worker, (job.RunAsync(death.Token), death));
    }

    private async Task KillAsync(WorkerId worker)
    {
        _running.Remove(worker, out var life);
        using var death = life.Death;
        await death.CancelAsync();
        await life.Run.IgnoreCancellationAsync();
    }

    private Task AnsweredAsync(WorkerId replica) =>
        Eventually.HoldsAsync(() =>
            _gates.Passed.Any(sent => sent.From == s_top && sent.To == replica && sent.Kind == MessageKind.Verdict)
        );

    private async Task<RoundResult> RequireAllCountedOnceAsync(WorkerId via)
    {
        await Eventually.HoldsAsync(() => _observer.Rounds.Count > 0, () => string.Join('\n', _gates.Passed));
        var round = Assert.Single(_observer.Rounds);
        Assert.Equal(RoundOutcome.Completed, round.Outcome);
        Assert.Equal(s_trainers.Length * RowsOfTrainer, round.Samples);
        Assert.Equal(
            s_trainers.Select(trainer => (trainer.Value, Verdict.Counted, (string?)via.Value)).Order(),
            round
                .Verdicts.Where(verdict => verdict.Via is not null)
                .Select(verdict => (verdict.Worker, verdict.Verdict, verdict.Via))
                .Order()
        );

        var undisturbed = await new InMemoryJob(_plan).RunAsync(TestContext.Current.CancellationToken);
        Assert.Equal(undisturbed.Rounds[0].Norm, round.Norm, 1e-6);
        return round;
    }
}
