using FlameEdge.Diagnostics;
using FlameEdge.Federated.Trees.Growing;
using FlameEdge.Running;
using FlameEdge.Topology;

namespace FlameEdge.Client.Jobs;

/// <summary>The gateways that collect a dataset, and whether they can learn together.</summary>
/// <param name="fleet">All agents at the broker.</param>
/// <param name="dataset">The dataset's name.</param>
internal sealed class LearningFleet(IReadOnlyList<AgentReading> fleet, string dataset)
{
    private const int MaxNames = 20;

    /// <summary>The number of gateways that can join a live job now.</summary>
    public int SiteCount => Gateways.Count(HasClasses);

    /// <summary>All gateways with the dataset, also those that are away.</summary>
    public IReadOnlyList<AgentReading> All => [.. fleet.Where(agent => DatasetsOf(agent).Contains(dataset))];

    /// <summary>A message about the gateways that cannot join a job; null if there are none.</summary>
    public string? LeftOut =>
        Gateways.Where(agent => !HasClasses(agent)).Select(NameOf).ToList() is { Count: > 0 } names
            ? $"{ShortList.Of(names, MaxNames)} cannot learn '{dataset}' yet. Give the dataset \"classes\": [\"ok\"] there"
            : null;

    /// <summary>True if fewer than two classes have rows on all gateways together.</summary>
    public bool LacksClasses => ClassCount < 2;

    /// <summary><c>images</c> or <c>wav</c> if the gateways collect pictures or clips; otherwise null.</summary>
    public string? Format =>
        Gateways.Select(agent => agent.Birth.Telemetry?.GetValueOrDefault(dataset)?.Format).FirstOrDefault(static one => one is not null);

    /// <summary>The most bytes that a gateway sends in a run for pictures or clips. They do not depend on the features.</summary>
    public long BytesOfRun
    {
        get
        {
            var trees = TreeShape.Of(new() { Kind = ModelSpec.TreesKind }, [1], Math.Max(2, ClassCount));
            return (long)trees.Rounds * trees.Sums.Length * sizeof(float);
        }
    }

    private int ClassCount =>
        Gateways.SelectMany(agent => agent.Birth.Telemetry?.GetValueOrDefault(dataset)?.Rows.Keys ?? []).Distinct().Count();

    /// <summary>The job that suits the gateways' dataset.</summary>
    /// <exception cref="TopologyException">Live Canoe cannot learn it.</exception>
    public string JobOf(bool isShared) =>
        Format is not { } format ? SensorJob.Yaml(dataset, isShared, IsRaw)
        : isShared ? SensorJob.OfMedia(dataset, format)
        : throw new TopologyException(
            $"'{dataset}' has {(format == SampleFormats.Sound ? "sound clips" : "pictures")}, which only a shared model learns well. "
                + $"Run: flame-edge learn {dataset} --shared"
        );

    /// <summary>True if a gateway collects raw samples.</summary>
    public bool IsRaw => Gateways.Any(agent => agent.Birth.Telemetry?.GetValueOrDefault(dataset)?.Raw == true);

    /// <summary>Checks that the job can work. One gateway is enough.</summary>
    /// <exception cref="TopologyException">The job cannot work on this fleet.</exception>
    public void Require()
    {
        string[] away = [.. fleet.Where(agent => !agent.IsUp && DatasetsOf(agent).Contains(dataset)).Select(NameOf)];
        if (Gateways.Count == 0)
        {
            throw new TopologyException(
                away.Length > 0
                    ? $"no gateway with the dataset '{dataset}' is connected. Start {ShortList.Of(away, MaxNames)} again"
                    : Unknown()
            );
        }

        if (SiteCount == 0)
        {
            throw new TopologyException(LeftOut!); // No gateway can join, so LeftOut is not null.
        }

        // Another job may learn from the dataset already, and a dataset has one live site.
        if (!Gateways.Any(agent => (agent.Birth.Uses ?? []).Any(model => LearnedModelName.Read(model)?.Job == dataset)))
        {
            throw new TopologyException(
                $"no monitor has the model '{dataset}', so the job would raise no alarm. "
                    + $"Give each gateway the monitor {{ \"dataset\": \"{dataset}\", \"model\": \"{dataset}\" }}"
            );
        }
    }

    private IReadOnlyList<AgentReading> Gateways { get; } = [.. fleet.Where(agent => agent.IsUp && DatasetsOf(agent).Contains(dataset))];

    // A birth message that is too long omits the telemetry figures.
    private static IEnumerable<string> DatasetsOf(AgentReading agent) =>
        agent.Birth.Telemetry?.Keys ?? agent.Birth.DatasetsFor(isLive: true).Select(static one => one.Name);

    private static string NameOf(AgentReading agent) => agent.Birth.Agent;

    private bool HasClasses(AgentReading agent) => agent.Birth.DatasetsFor(isLive: true).Any(one => one.Name == dataset);

    /// <summary>The message for a dataset that no gateway has.</summary>
    public string Unknown()
    {
        string[] known = [.. fleet.SelectMany(DatasetsOf).Distinct().Order(StringComparer.Ordinal)];
        var hint = NearestName.Of(dataset, known) is { } near ? $" (did you mean '{near}'?)" : string.Empty;
        return known.Length == 0
            ? $"no gateway at this broker has a dataset, so there is no '{Excerpt.Of(dataset)}'. Run 'flame-edge watch' on each gateway"
            : $"no gateway has the dataset '{Excerpt.Of(dataset)}'{hint}. They have: {ShortList.Of(known, MaxNames)}";
    }
}
