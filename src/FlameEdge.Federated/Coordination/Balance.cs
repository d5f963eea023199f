using FlameEdge.Topology;

namespace FlameEdge.Federated.Coordination;

/// <summary>An aggregator that can be assigned trainers.</summary>
/// <param name="Worker">The aggregator.</param>
/// <param name="Pace">The seconds that the aggregator spends on an average update (transfer, checks and sum); above 0.</param>
internal sealed record Host(WorkerId Worker, double Pace);

/// <summary>The load that a trainer puts on its aggregator.</summary>
/// <param name="Worker">The trainer.</param>
/// <param name="Work">The aggregator's work for its update; 1 for an average update.</param>
/// <param name="ReadyAt">Seconds from the start of a round until its update could reach an idle aggregator.</param>
internal sealed record AssignedTrainerLoad(WorkerId Worker, double Work, Func<WorkerId, double> ReadyAt);

/// <summary>
/// Assigns trainers to aggregators by the rule "longest processing time first". The slowest trainer is placed first, with the aggregator
/// that would then finish first. Aggregators process updates one by one as they become ready. The result does not depend on the order of
/// the measurements.
/// </summary>
/// <remarks>
/// If all updates are ready at once, m aggregators of equal pace take at most 4/3 - 1/(3m) times the optimum. With different paces, the
/// factor is 2m/(m + 1).
/// </remarks>
/// <seealso href="https://doi.org/10.1137/0117039">Graham 1969, theorem 2</seealso>
/// <seealso href="https://doi.org/10.1137/0206013">Gonzalez, Ibarra and Sahni 1977, theorem 2.1</seealso>
internal static class Balance
{
    /// <summary>Assigns every trainer to one aggregator. An aggregator may get none.</summary>
    public static IReadOnlyDictionary<WorkerId, List<WorkerId>> Assign(
        IReadOnlyCollection<AssignedTrainerLoad> guests,
        IReadOnlyCollection<Host> hosts
    )
    {
        List<Lane> lanes = [.. hosts.OrderBy(host => host.Worker.Value, StringComparer.Ordinal).Select(host => new Lane(host))];
        var typical = lanes.Average(lane => lane.Host.Pace);
        foreach (
            var guest in guests
                .OrderByDescending(guest => (guest.Work * typical) + lanes.Min(lane => guest.ReadyAt(lane.Host.Worker)))
                .ThenBy(guest => guest.Worker.Value, StringComparer.Ordinal)
        )
        {
            lanes.MinBy(lane => (lane.EndWith(guest), lane.Count))!.Add(guest); // There is at least one aggregator, so this is not null.
        }

        return lanes.ToDictionary(lane => lane.Host.Worker, lane => lane.Guests);
    }

    /// <summary>Seconds until an aggregator would finish the updates of these trainers.</summary>
    public static double EndOf(Host host, IEnumerable<AssignedTrainerLoad> guests)
    {
        var lane = new Lane(host);
        foreach (var guest in guests)
        {
            lane.Add(guest);
        }

        return lane.End;
    }

    /// <summary>The trainers assigned to an aggregator so far, ordered by the time at which they are ready.</summary>
    private sealed class Lane(Host host)
    {
        private readonly List<(double ReadyAt, double Seconds)> _steps = [];

        public Host Host => host;

        public List<WorkerId> Guests { get; } = [];

        public int Count => Guests.Count;

        public double End => EndOf(_steps);

        public double EndWith(AssignedTrainerLoad guest)
        {
            var at = Place(guest);
            _steps.Insert(at, Step(guest));
            var end = End;
            _steps.RemoveAt(at);
            return end;
        }

        public void Add(AssignedTrainerLoad guest)
        {
            _steps.Insert(Place(guest), Step(guest));
            Guests.Add(guest.Worker);
        }

        private static double EndOf(List<(double ReadyAt, double Seconds)> steps)
        {
            var end = 0.0;
            foreach (var (readyAt, seconds) in steps)
            {
                end = Math.Max(end, readyAt) + seconds;
            }

            return end;
        }

        private (double ReadyAt, double Seconds) Step(AssignedTrainerLoad guest) => (guest.ReadyAt(host.Worker), guest.Work * host.Pace);

        private int Place(AssignedTrainerLoad guest)
        {
            var readyAt = guest.ReadyAt(host.Worker);
            var at = _steps.FindIndex(step => step.ReadyAt > readyAt);
            return at < 0 ? _steps.Count : at;
        }
    }
}
