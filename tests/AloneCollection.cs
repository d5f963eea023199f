namespace FlameEdge.Testing;

/// <summary>Tests with a <see cref="VirtualClock"/>. It advances when no thread works, so other tests would hold it.</summary>
[CollectionDefinition(VirtualClock.Alone, DisableParallelization = true)]
public class AloneCollection;
