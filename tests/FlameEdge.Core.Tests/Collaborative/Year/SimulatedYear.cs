using FlameEdge.Channels.InMemory;
using FlameEdge.Models;
using FlameEdge.Models.Description;
using FlameEdge.Testing;
using FlameEdge.Topology;

namespace FlameEdge.Tests.Collaborative.Year;

/// <summary>
/// Live sites and their directory as they run, on a clock that goes on as soon as each has taken its window and no message is under way.
/// </summary>
internal sealed class SimulatedYear : IAsyncDisposable
{
    /// <summary>Time from window to window.</summary>
    public static readonly TimeSpan Step = TimeSpan.FromMinutes(10);

    /// <summary>Days of a month, and after which a site starts again.</summary>
    private const int Month = 30;
    private const int Uptime = 11;

    // A new site's memory grows by a fifth in its first week. Later months are compared with the days after that.
    private const int FillingDays = 10;
    private readonly int _sites;
    private readonly int _days;
    private readonly ulong _seed;
    private readonly Climate _climate;
    private readonly RunningWorker _directory;
    private readonly List<Member> _members = [];
    private readonly List<Record> _left = [];
    private readonly List<long> _memories = [];
    private readonly long _before;

    public SimulatedYear(int sites, int days, int seed)
    {
        _sites = sites;
        _days = days;
        _seed = (ulong)seed;
        _climate = new((ulong)seed);
        Plan = Expansion.Expand(JobTexts.Sound(JobOf(sites + ((days - 1) / Month), seed)));
        _directory = new(this, Plan.Workers.Single(static worker => worker.Role.Value == "directory"), null);
        _before = GC.GetTotalMemory(forceFullCollection: true);
    }

    /// <summary>What the machines' windows hold.</summary>
    public static DataDescription Description { get; } =
        new()
        {
            Classes = Climate.Classes,
            Standardize = "given",
            Features =
            [
                .. WatchedMachine.Values.Select(static name => new DescribedFeature
                {
                    Column = name,
                    Mean = [20],
                    Deviation = [8],
                }),
            ],
        };

    public JobPlan Plan { get; }

    public MemoryHub Hub { get; } = new();

    public VirtualClock Clock { get; } = new(new(2000, 1, 1, 0, 0, 0, TimeSpan.Zero));

    public ComputeGate Compute { get; } = new(Environment.ProcessorCount);

    public CountedEvents Events { get; } = new();

    /// <summary>What each month needed.</summary>
    public List<Peaks> Months { get; } = [];

    /// <summary>Bytes that a site sends a day.</summary>
    public double SentADay => (Records.Sum(static site => (double)site.Sent) + _directory.Sent) / _sites / _days;

    /// <summary>Bytes that a site writes a day.</summary>
    public double WrittenADay => Records.Sum(static site => (double)site.Written) / _sites / _days;

    private IEnumerable<Record> Records => _left.Concat(_members.Select(static member => member.Record));

    /// <summary>Lets all days pass.</summary>
    /// <param name="tell">Receives a line for each month.</param>
    public async Task RunAsync(Action<string> tell)
    {
        _directory.Start();
        for (var site = 0; site < _sites; site++)
        {
            Join(0);
        }

        for (var day = 0; day < _days; day++)
        {
            if (day > 0 && day % Month == 0)
            {
                await LeaveAsync(_members[0]);
                Join(day);
            }

            foreach (var member in _members.Where((member, index) => day > member.Since && (day + index) % Uptime == 0))
            {
                await member.Worker.StopAsync();
                member.Worker.Start();
            }

            Pass();
            if (day == FillingDays)
            {
                _memories.Clear();
            }

            Measure(day / Month);
            if ((day + 1) % Month == 0)
            {
                tell($"month {Months.Count, 2}: {Months[^1]}");
            }
        }

        _directory.Check();
        _members.ForEach(static member => member.Worker.Check());
    }

    /// <summary>
    /// How much better each site was than the same site without neighbours: the difference of the shares of windows named rightly.
    /// </summary>
    public async Task<(double Alone, double Gain)[]> CompareAsync() =>
        await Task.WhenAll(
            Records.Select(site =>
                Task.Run(async () =>
                {
                    var alone = await AloneSite.RunAsync(MachineOf(site.Number, site.Since), site.Id, Plan.Job, site.Windows);
                    return (alone, site.Accuracy - alone);
                })
            )
        );

    public async ValueTask DisposeAsync()
    {
        foreach (var member in _members)
        {
            await member.Worker.StopAsync();
        }

        await _directory.StopAsync();
        Compute.Dispose();
    }

    private static string JobOf(int datasets, int seed) =>
        $$"""
            {
              "job": "year", "seed": {{seed}}, "backend": "memory",
              "topology": {
                "roles": [ { "name": "site", "isDataConsumer": true }, { "name": "directory" } ],
                {{Testing.CanoeJobs.WithDirectory}}
              },
              "datasets": [ {{string.Join(", ", Enumerable.Range(0, datasets).Select(static number => $"\"machine-{number}\""))}} ],
              "model": { "kind": "mlp", "hidden": [32, 16] },
              "rounds": { "patience": "1h" },
              "canoe": { "live": true, "classes": ["{{string.Join("\", \"", Climate.Classes)}}"] }
            }
            """;

    private WatchedMachine MachineOf(int number, int since) => new(_climate, _seed, number, since * Machine.Day);

    private void Join(int day)
    {
        var number = _left.Count + _members.Count;
        var plan = Plan.Workers.Where(static worker => worker.Role.Value == "site").ElementAt(number);
        var machine = MachineOf(number, day);
        var member = new Member(number, day, plan, machine, new RunningWorker(this, plan, machine));
        _members.Add(member);
        member.Worker.Start();
        Clock.Settle();
    }

    private async Task LeaveAsync(Member member)
    {
        await member.Worker.StopAsync();
        await member.Worker.Disk.DisposeAsync(); // The agent deletes what a worker leaves behind.
        _members.Remove(member);
        _left.Add(member.Record);
    }

    // A day of windows.
    private void Pass()
    {
        for (var window = 0; window < Machine.Day; window++)
        {
            Clock.Advance(Step);
            Clock.Settle();
            foreach (var member in _members)
            {
                member.Machine.Show();
            }
        }
    }

    private void Measure(int month)
    {
        if (Months.Count == month)
        {
            Months.Add(default);
            _memories.Clear();
            _members.ForEach(static member => member.Worker.Disk.Rest());
        }

        // The disks are in memory too.
        var disk = _members.Sum(static member => member.Worker.Disk.Bytes);
        _memories.Add((GC.GetTotalMemory(forceFullCollection: true) - _before - disk) / _sites);
        var now = new Peaks(
            _memories.Min(),
            _members.Sum(static member => member.Worker.Disk.Peak) / _sites,
            _members.Max(static member => member.Worker.Disk.Keys),
            _directory.Cards + _members.Sum(static member => member.Worker.Cards)
        );
        Months[month] = now with
        {
            Disk = Math.Max(now.Disk, Months[month].Disk),
            Keys = Math.Max(now.Keys, Months[month].Keys),
            Cards = Math.Max(now.Cards, Months[month].Cards),
        };
    }

    private sealed record Member(int Number, int Since, WorkerPlan Plan, WatchedMachine Machine, RunningWorker Worker)
    {
        public Record Record => new(Number, Since, Plan.Id, Machine.Named.Of, Machine.Accuracy, Worker.Sent, Worker.Disk.Written);
    }

    // A site that has left keeps only its figures. Its machine would count as memory of the other sites.
    private sealed record Record(int Number, int Since, WorkerId Id, int Windows, double Accuracy, long Sent, long Written);
}
