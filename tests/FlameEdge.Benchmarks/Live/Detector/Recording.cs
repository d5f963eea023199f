using FlameEdge.Live.Playing;
using FlameEdge.Live.Playing.Scoring;

namespace FlameEdge.Benchmarks.Live.Detector;

/// <summary>One machine's recorded samples with the faults that people marked in them.</summary>
/// <param name="Name">What it is called in the report.</param>
/// <param name="Fields">The names of its signals.</param>
/// <param name="SampleSeconds">From one sample to the next.</param>
/// <param name="Samples">[samples][fields]</param>
/// <param name="Faults">Those that a detector should find.</param>
/// <param name="Parts">Where each part of the recording begins, rising from 0.</param>
internal sealed record Recording(
    string Name,
    IReadOnlyList<string> Fields,
    double SampleSeconds,
    IReadOnlyList<double[]> Samples,
    IReadOnlyList<Fault> Faults,
    IReadOnlyList<int> Parts
)
{
    /// <summary>When a sample is played. Gaps are closed, as the benchmarks' own scores do it.</summary>
    public DateTimeOffset TimeOf(int sample) => DateTimeOffset.UnixEpoch.AddSeconds((sample + 1) * SampleSeconds);

    /// <summary>The machine as a fleet of its own.</summary>
    public RecordedFleet ToFleet(FleetSettings settings) =>
        new(
            settings,
            Fields,
            [Name],
            [.. Samples.Select((values, sample) => new RecordedRow(TimeOf(sample), 0, values))],
            [.. Faults.Select(fault => new KnownFault(Name, TimeOf(fault.First), TimeOf(fault.Last)))],
            TimeSpan.FromSeconds(SampleSeconds)
        );
}

/// <summary>A stretch in which something was wrong: from the first sample to the last one.</summary>
internal readonly record struct Fault(int First, int Last);
