using BenchmarkDotNet.Attributes;
using FlameEdge.Agent.Reading;
using FlameEdge.Cli;
using FlameEdge.JobFile;
using FlameEdge.JobFile.Flame;
using FlameEdge.Topology;

namespace FlameEdge.Benchmarks;

/// <summary>
/// Expansion and the way to it, for a Flame folder of one trainer per dataset, one aggregator per group, and a top: time must follow
/// workers, not groups.
/// </summary>
[MemoryDiagnoser]
public class TopologyBenchmarks
{
    private string _folder = "";
    private JobSpec _job = null!;

    [Params(100_000, 1_000_000)]
    public int Datasets { get; set; }

    [Params(10, 1_000, 10_000)]
    public int Groups { get; set; }

    [GlobalSetup]
    public void Generate()
    {
        _folder = Directory.CreateTempSubdirectory("flame-topology-").FullName;
        FlameFolderGenerator.Write(_folder, Datasets, Groups);
        _job = Read();
    }

    [GlobalCleanup]
    public void Delete() => Directory.Delete(_folder, recursive: true);

    [Benchmark(Baseline = true)]
    public int Expand() => Expansion.Expand(_job).Workers.Count;

    [Benchmark]
    public int Read_the_folder() => Read().Datasets.Count;

    [Benchmark]
    public int Read_and_expand() => new JobSource(YamlSpecReader.Read).Read(_folder, [], null).Plan!.Workers.Count;

    [Benchmark]
    public Task<int> Topology_expand_as_JSON() =>
        FlameEdgeHost.RunAsync(
            ["topology", "expand", _folder, "--format", "json"],
            null,
            null,
            TextWriter.Null,
            TextWriter.Null,
            CancellationToken.None
        );

    private JobSpec Read()
    {
        var found = new SpecProblems();
        return FlameFolder.Read(_folder, [], null, found) ?? throw new InvalidOperationException(string.Join('\n', found.All));
    }
}
