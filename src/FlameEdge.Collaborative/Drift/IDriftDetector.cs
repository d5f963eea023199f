namespace FlameEdge.Collaborative.Drift;

/// <summary>Detects a change in a stream of errors.</summary>
/// <remarks>Not thread-safe; deterministic. One detector per stream.</remarks>
public interface IDriftDetector
{
    /// <summary>
    /// Adds the next value: 1 for an error and 0 for none, or any measure that grows with the error. Returns true if the detector fires.
    /// </summary>
    bool Add(double value);
}
