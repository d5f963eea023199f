using FlameEdge.Live;
using FlameEdge.Live.Classifying;
using FlameEdge.Models;
using FlameEdge.Tests.Live.Devices;

namespace FlameEdge.Tests.Live.Alarms;

/// <summary>Five days of a device whose faults come and go, with restarts, kills, outages, pauses, answers and changes of model.</summary>
internal sealed class RandomHistory(ulong seed)
{
    /// <summary>After this many steps without an event, every fault has had time to raise its alarm.</summary>
    public const int Settled = 5;

    private const int Steps = 5 * 72;
    private static readonly TimeSpan s_step = 20 * PlayedPlant.Minute;

    private readonly PortableRandom _random = new(seed);
    private double _damp = 100;

    public enum Fault
    {
        Leak,
        Overfull,
        Warm,
        Damp,
        DeadProbe,
        Silent,
    }

    public PlayedAgent Agent { get; } =
        PlayedPlant.Of(
            $"{PlayedPlant.Measuring("'celsius','damp','level'")},'states':['leak'],'classes':['cold','warm']",
            "'silentAfter':'50m','limits':[{'field':'level','above':80}],'alarm':{'when':{'leak':[true]},'acceptAfter':'24h'}",
            static () => new PlayedRoom.Thermostat()
        );

    /// <summary>The faults that the device really has.</summary>
    public HashSet<Fault> Faults { get; } = [];

    /// <summary>The faults in the last message that the agent has received.</summary>
    public HashSet<Fault> Received { get; private set; } = [];

    /// <summary>The present faults that people have called usual, or that were accepted.</summary>
    public HashSet<Fault> Excused { get; } = [];

    /// <summary>The steps since the last event, pause or outage.</summary>
    public int Calm { get; private set; }

    /// <summary>What the device had and showed before each event.</summary>
    public List<string> Events { get; } = [];

    public bool HasModel { get; private set; } = true;

    public LiveState State => Agent.Shown("a")!;

    /// <summary>Plays the history. After each step the rule gets the alarm from before that step.</summary>
    public async Task PlayAsync(Action<LiveAlarm?> rule)
    {
        for (var step = 0; step < Steps; step++)
        {
            var before = Agent.Alarm("a");
            Agent.IsListening |= _random.Below(3) == 0;
            if (step > 0 && _random.Below(5) == 0)
            {
                await DisturbAsync();
                Calm = 0;
            }

            await Agent.PlayAsync(s_step, s_step, Send);
            Calm = Agent.IsListening && State.Paused is null ? Calm + 1 : 0;
            Excused.UnionWith(State.Answer?.Time == Agent.Time.GetUtcNow() ? Faults.Union(Received) : []);
            Excused.IntersectWith(Calm < Settled ? Excused : Faults);
            rule(before);
        }
    }

    public override string ToString() => $"Seed {seed} at {Agent.Time.Elapsed}: {string.Join(", ", Faults)} gave \"{State.Text}\"";

    private void Send()
    {
        if (!Agent.IsListening || Faults.Contains(Fault.Silent))
        {
            return;
        }

        Received = [.. Faults];
        var damp = Faults.Contains(Fault.DeadProbe) ? double.NaN : Of(Fault.Damp, _damp, 60);
        Agent.Say(
            $"'celsius':{Of(Fault.Warm, 20, 4)},'damp':{damp},'level':{Of(Fault.Overfull, 81, 78)},'leak':'{Faults.Contains(Fault.Leak)}'"
        );

        double Of(Fault fault, double faulty, double sound) => (Faults.Contains(fault) ? faulty : sound) + _random.NextDouble();
    }

    private async Task DisturbAsync()
    {
        var isLearning = State.LearningUntil is not null;
        var choice = _random.Below(16);
        Events.Add($"\n{this}, then event {choice}");
        switch (choice)
        {
            case 0:
                await Agent.RestartAsync();
                HasModel = true;
                break;
            case 1:
                await Agent.StartAsync();
                HasModel = true;
                break;
            case 2:
                Agent.IsListening = false;
                break;
            case 3:
                Agent.Monitor.Requests.Command("a", "pause 1h");
                break;
            case 4 when !isLearning:
                Agent.Monitor.Requests.Answer("a", _random.Below(2) == 0 ? "usual" : "unusual");
                break;
            case 5:
                HasModel = !HasModel;
                Agent.Monitor.Model.Use(HasModel ? new PlayedRoom.Thermostat() : new Unready());
                break;
            case < 9:
                Faults.Clear();
                break;
            default:
                Toggle((Fault)_random.Below(isLearning ? 2 : 6));
                break;
        }
    }

    // A fault that recurs becomes a mode, so each damp spell is worse than the last.
    private void Toggle(Fault fault)
    {
        if (!Faults.Remove(fault) && Faults.Add(fault) && fault == Fault.Damp)
        {
            _damp *= 10;
        }
    }

    private sealed class Unready : IWindowClassifier
    {
        public IReadOnlyList<string> Classes => ["cold", "warm"];

        public (string Class, double Confidence)? Classify(ReadOnlySpan<float> window) => null;

        public void Dispose() { }
    }
}
