using System.Text;
using FlameEdge.Diagnostics;
using FlameEdge.Testing;

namespace FlameEdge.Cli.Tests;

/// <summary>A large file that is given as the job is judged by its start.</summary>
public class TableAsJobTests : Tool
{
    [Theory]
    [InlineData("table.csv", "heat,state\n", "job", "json")]
    [InlineData("table.csv", "heat,state\n", "job", "submit", "--broker", "mqtt://127.0.0.1:1")]
    [InlineData("table.dat", "heat;state\n", "run")]
    [InlineData("table.json", "[{\"heat\":1},\n", "job", "validate")]
    [InlineData("table.jsonl", "{\"heat\":1}\n", "job", "json")]
    public async Task A_table_is_refused_with_the_remedy(string name, string start, params string[] command) =>
        (await Outcome.OfAsync([.. command, Large(name, start)])).IsRefusal(
            ExitCode.BadJob,
            $"{name}: this file of 2000 MB is no job",
            "--label"
        );

    [Fact]
    public async Task A_program_gets_the_same_refusal()
    {
        var path = Large("table.csv", "heat,state\n");

        var error = await Assert.ThrowsAsync<TopologyException>(() =>
            FlameEdgeJob.RunAsync(path, cancellationToken: TestContext.Current.CancellationToken)
        );

        Assert.Contains("is no job", error.Message, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("utf-8")]
    [InlineData("utf-16")]
    public void A_large_job_is_read(string encoding)
    {
        var path = Write("job.yaml", "");
        File.WriteAllText(path, $"{SoundJob}\n#{new string('x', 2 << 20)}\n", Encoding.GetEncoding(encoding));

        Assert.NotNull(JobFile.Read(path, [], null).Plan);
    }

    // The file has a hole after its start, so it takes no space.
    private string Large(string name, string start)
    {
        using var file = File.OpenWrite(Write(name, start));
        file.SetLength(2_000_000_000);
        return file.Name;
    }
}
