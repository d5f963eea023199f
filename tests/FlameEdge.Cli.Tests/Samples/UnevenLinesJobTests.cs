using FlameEdge.Testing;

namespace FlameEdge.Cli.Tests.Samples;

/// <summary>The jobs of samples/uneven-lines are valid, and a comparison of two of them is fair.</summary>
public sealed class UnevenLinesJobTests
{
    private static readonly string s_sample = Path.Combine(SharedData.RepositoryRoot, "samples", "uneven-lines");

    public static TheoryData<string> Jobs =>
        [.. Directory.EnumerateFiles(s_sample, "*.yaml", SearchOption.AllDirectories).Select(job => Path.GetRelativePath(s_sample, job))];

    [Theory]
    [MemberData(nameof(Jobs))]
    public async Task A_job_is_valid_and_gets_no_warning(string job)
    {
        var validated = await Outcome.OfAsync("job", "validate", Path.Combine(s_sample, job));

        Assert.True(validated.Code == ExitCode.Ok, validated.Error);
        Assert.DoesNotContain("warning", validated.Output + validated.Error, StringComparison.OrdinalIgnoreCase);
    }

    [Theory]
    [InlineData("hybrid", "flat", "rings", "backend: tcp")]
    [InlineData("tree", "flat", "tree", "backend: tcp")]
    [InlineData("coordinator", "fixed", "coordinated", "program: coordinator")]
    [InlineData("asynchronous", "synchronous", "asynchronous", "program: asynchronous-aggregator")]
    public void The_jobs_of_a_pair_differ_only_in_their_topology(string pair, string first, string second, string difference)
    {
        var plain = Sections(pair, first);
        var other = Sections(pair, second);

        Assert.Equal(2, Directory.GetFiles(Path.Combine(s_sample, pair), "*.yaml").Length);
        Assert.Equal(plain.Others, other.Others);
        Assert.DoesNotContain(difference, plain.Topology, StringComparison.Ordinal);
        Assert.Contains(difference, other.Topology, StringComparison.Ordinal);
    }

    private static (string Topology, string Others) Sections(string pair, string job)
    {
        var lines = File.ReadLines(Path.Combine(s_sample, pair, job + ".yaml")).Where(line => !line.StartsWith('#')).ToList();
        var start = lines.IndexOf("topology:");
        var end = lines.FindIndex(start + 1, line => line is [not ' ', ..]);
        return (string.Join('\n', lines[start..end]), string.Join('\n', lines[..start].Concat(lines[end..])));
    }
}
