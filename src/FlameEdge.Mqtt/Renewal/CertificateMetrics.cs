using System.Collections.Immutable;
using System.Diagnostics.Metrics;
using FlameEdge.Diagnostics;

namespace FlameEdge.Mqtt.Renewal;

/// <summary>Reports the certificates of a controller's fleet as metrics, until it is disposed.</summary>
internal sealed class CertificateMetrics : IDisposable
{
    private static ImmutableList<CertificateMetrics> s_fleets = [];

    private readonly CertificateBoard _board;
    private readonly TimeProvider _time;

    static CertificateMetrics()
    {
        FlameEdgeMeter.Meter.CreateObservableGauge(
            "flameedge.certificate.ending",
            static () => Measure(static (members, now) => members.Count(member => member.Life.EndsSoon(now))),
            "{certificate}",
            "Certificates of agents and controllers that are in the last quarter of their life, or have ended."
        );
        FlameEdgeMeter.Meter.CreateObservableGauge(
            "flameedge.certificate.remaining",
            static () => Measure(static (members, now) => (members[0].Life.Until - now).TotalSeconds),
            "s",
            "Time until the first certificate of an agent or a controller ends."
        );
    }

    public CertificateMetrics(CertificateBoard board, TimeProvider time)
    {
        _board = board;
        _time = time;
        ImmutableInterlocked.Update(ref s_fleets, static (all, one) => all.Add(one), this);
    }

    public void Dispose() => ImmutableInterlocked.Update(ref s_fleets, static (all, one) => all.Remove(one), this);

    private static IEnumerable<Measurement<double>> Measure(Func<IReadOnlyList<MemberCertificate>, DateTimeOffset, double> figure) =>
        from fleet in s_fleets
        let members = fleet._board.Members
        where members.Count > 0
        select new Measurement<double>(figure(members, fleet._time.GetUtcNow()));
}
