using System.Collections.Immutable;

namespace FlameEdge.Hosting;

/// <summary>The parts of a host that its health checks ask. Thread-safe.</summary>
internal sealed class HostHealth
{
    private ImmutableList<IHealthSource> _sources = [];

    public IReadOnlyList<IHealthSource> Sources => Volatile.Read(ref _sources);

    /// <summary>Adds a part. Call it when the part is registered, so that the host is not ready before the part has started.</summary>
    public void Add(IHealthSource source) => ImmutableInterlocked.Update(ref _sources, sources => sources.Add(source));
}
