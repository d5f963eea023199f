namespace FlameEdge.Benchmarks.Live;

/// <summary>One machine's recorded samples with the faults that people marked in them.</summary>
/// <param name="Name">What it is called in the report.</param>
/// <param name="Fields">The names of its signals.</param>
/// <param name="SampleSeconds">From one sample to the next.</param>
/// <param name="Samples">[samples][fields]</param>
/// <param name="Faults">Those that a detector should find.</param>
/// <param name="Parts">Where each part of the recording begins, rising from 0: results of odd and even parts are told apart.</param>
internal sealed record Recording(string Name, IReadOnlyList<string> Fields, double SampleSeconds, IReadOnlyList<double[]> Samples, IReadOnlyList<Fault> Faults, IReadOnlyList<int> Parts)
{
    /// <summary>The number of the part that a sample belongs to.</summary>
    public int PartOf(int sample)
    {
        var part = Parts.Count - 1;
        while (Parts[part] > sample)
        {
            part--;
        }

        return part;
    }
}

/// <summary>A stretch in which something was wrong: from the first sample to the last one.</summary>
internal readonly record struct Fault(int First, int Last);
