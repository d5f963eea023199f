using System.Collections.Immutable;
using System.Diagnostics.Metrics;
using FlameEdge.Control.Fleet;
using FlameEdge.Control.Jobs.Agents;
using FlameEdge.Control.Jobs.Controlling;
using FlameEdge.Control.Jobs.Problems;
using FlameEdge.Diagnostics;

namespace FlameEdge.Control.Jobs.Metrics;

/// <summary>
/// The metrics of a controller's fleet. The controller's loop counts at most once a second, and only while there is a listener. Listeners
/// read on another thread.
/// </summary>
/// <param name="most">How many agents may have series of their own.</param>
/// <param name="wake">Makes the controller review its fleet even if nothing has happened.</param>
internal sealed class FleetMetrics(int most, Action wake)
{
    private const string ProblemKind = "flameedge.problem.kind";
    private static readonly TimeSpan s_pause = TimeSpan.FromSeconds(1);
    private static ImmutableList<FleetMetrics> s_controllers = [];
    private static readonly Instrument[] s_instruments = Create();
    private readonly Action _wake = wake;
    private readonly HashSet<string> _measured = new(StringComparer.Ordinal);
    private volatile FleetFigures? _figures;
    private TimeSpan? _countedAt;

    private static bool IsWanted => Array.Exists(s_instruments, static instrument => instrument.Enabled);

    /// <summary>Starts reporting this controller's metrics.</summary>
    public void Begin() => ImmutableInterlocked.Update(ref s_controllers, static (all, one) => all.Add(one), this);

    /// <summary>Stops reporting this controller's metrics.</summary>
    public void End() => ImmutableInterlocked.Update(ref s_controllers, static (all, one) => all.Remove(one), this);

    /// <summary>Stores the metrics that an agent has published.</summary>
    public static void Take(SeenAgent? agent, ReadOnlyMemory<byte> json)
    {
        if (
            agent is null
            || !IsWanted
            || FleetJson.Read(json.Span, FleetJson.Default.AgentMetrics) is not { } metrics
            || metrics.Agent != agent.Name
        )
        {
            return;
        }

        if (agent.Figures is { } known)
        {
            known.Take(metrics);
        }
        else
        {
            agent.Figures = new(metrics);
        }
    }

    /// <summary>Updates the fleet's figures from the controller's state.</summary>
    public void Count(ControllerCore core, IReadOnlyList<FleetProblem> problems, Moment now, Effects effects)
    {
        if (!IsWanted)
        {
            _figures = null;
            _countedAt = null;
        }
        else if (_countedAt is { } last && last + s_pause > now.Own)
        {
            effects.Due(last + s_pause - now.Own);
        }
        else
        {
            _figures = FleetFigures.Of(core, now, _measured, most) with { Problems = problems };
            _countedAt = now.Own;
        }
    }

    private static Instrument[] CreateCounts() =>
        [
            .. new ProcessFigures(
                "flameedge.agents",
                "flameedge.agent.count",
                "{agent}",
                "Agents of the fleet, by condition.",
                "flameedge.agent.condition",
                static () => Each(static fleet => fleet.Agents)
            ).Instruments,
            .. new ProcessFigures(
                "flameedge.jobs",
                "flameedge.job.count",
                "{job}",
                "Jobs of the fleet, by phase.",
                "flameedge.job.phase",
                static () => Each(static fleet => fleet.Jobs)
            ).Instruments,
            .. new ProcessFigures(
                "flameedge.alarms",
                "flameedge.alarm.count",
                "{alarm}",
                "Alarms of watched devices, by kind.",
                "flameedge.alarm.kind",
                static () => Each(static fleet => fleet.Alarms)
            ).Instruments,
            .. new ProcessFigures(
                "flameedge.incidents",
                "flameedge.incident.count",
                "{incident}",
                "Open incidents of watched devices, by state.",
                "flameedge.incident.state",
                static () => Each(static fleet => fleet.Incidents)
            ).Instruments,
        ];

    private static Instrument[] CreateProblems(Meter meter) =>
        [
            meter.CreateObservableUpDownCounter(
                "flameedge.problems",
                static () =>
                    Each(static fleet => fleet.ProblemCounts)
                        .GroupBy(static count => count.Key, static count => count.Value, StringComparer.Ordinal)
                        .Select(static kind => new Measurement<int>(kind.Sum(), new KeyValuePair<string, object?>(ProblemKind, kind.Key))),
                "{problem}",
                "Problems of the fleet, by kind."
            ),
            meter.CreateObservableGauge(
                "flameedge.problem.open",
                static () => Each(static fleet => ProblemChoice.Of(fleet.Problems)).Select(Measure),
                "{problem}",
                "1 for each problem of the published list."
            ),
        ];

    private static Measurement<int> Measure(FleetProblem problem)
    {
        KeyValuePair<string, object?>[] tags =
        [
            new(ProblemKind, problem.Kind),
            new(FlameEdgeMeter.Job, problem.Job),
            new(FlameEdgeMeter.Agent, problem.Agent),
            new(FlameEdgeMeter.Dataset, problem.Dataset),
        ];
        return new(1, Array.FindAll(tags, static tag => tag.Value is not null));
    }

    private static Instrument[] Create()
    {
        LiveMetrics.Devices.Add(static () => Each(static fleet => fleet.Devices));
        var meter = FlameEdgeMeter.Meter;
        return
        [
            .. CreateCounts(),
            .. CreateProblems(meter),
            meter.CreateObservableGauge(
                "flameedge.job.round",
                static () => OfJobs<int>(static job => job.Round),
                "{round}",
                "The newest round of a job."
            ),
            meter.CreateObservableGauge(
                "flameedge.job.accuracy",
                static () => OfJobs(static job => job.Accuracy),
                "1",
                "Accuracy of a job's newest model, from 0 to 1."
            ),
            meter.CreateObservableGauge(
                "flameedge.agent.up",
                static () => OfAgents<int>(static agent => agent.IsUp ? 1 : 0),
                "{agent}",
                "1 while the agent is there, 0 while it is lost."
            ),
            meter.CreateObservableGauge("flameedge.agent.alarms", AgentAlarms, "{alarm}", "Alarms of an agent's devices."),
            meter.CreateObservableGauge("flameedge.agent.alarm.count", AgentAlarms, "{alarm}", "The same as flameedge.agent.alarms."),
            meter.CreateObservableGauge(
                "flameedge.agent.memory.usage",
                static () => OfAgents(static agent => agent.Last?.MemoryBytes),
                "By",
                "Memory of an agent's process."
            ),
            meter.CreateObservableGauge(
                "flameedge.agent.cpu.utilization",
                static () => OfAgents(static agent => agent.Last?.Processor),
                "1",
                "Share of all processor cores that an agent uses, from 0 to 1."
            ),
            meter.CreateObservableGauge(
                "flameedge.agent.temperature",
                static () => OfAgents(static agent => agent.Last?.TemperatureCelsius),
                "Cel",
                "Temperature of an agent's processor."
            ),
            meter.CreateObservableCounter(
                "flameedge.agent.network.io",
                static () => OfAgents(static agent => agent.Bytes),
                "By",
                "Size of the messages that an agent has sent and received."
            ),
        ];
    }

    private static IEnumerable<Measurement<int>> AgentAlarms() => OfAgents(static agent => agent.Alarms);

    private static IEnumerable<T> Each<T>(Func<FleetFigures, IEnumerable<T>> choose)
    {
        foreach (var controller in s_controllers)
        {
            if (controller._figures is { } fleet)
            {
                foreach (var one in choose(fleet))
                {
                    yield return one;
                }
            }
            else
            {
                // The controller counts at its next review, and the listener gets the values when it next reads.
                controller._wake();
            }
        }
    }

    private static IEnumerable<Measurement<T>> OfJobs<T>(Func<JobFigures, T?> value)
        where T : struct =>
        from job in Each(static fleet => fleet.Rounds)
        let one = value(job)
        where one is not null
        select new Measurement<T>(one.Value, new KeyValuePair<string, object?>(FlameEdgeMeter.Job, job.Job));

    private static IEnumerable<Measurement<T>> OfAgents<T>(Func<SeenFigures, T?> value)
        where T : struct =>
        from agent in Each(static fleet => fleet.Each)
        let one = value(agent)
        where one is not null
        select new Measurement<T>(one.Value, new KeyValuePair<string, object?>(FlameEdgeMeter.Agent, agent.Agent));
}
