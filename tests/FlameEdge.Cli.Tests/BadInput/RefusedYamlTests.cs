using FlameEdge.JobFile;
using FlameEdge.Topology;

namespace FlameEdge.Cli.Tests.BadInput;

public sealed class RefusedYamlTests
{
    [Theory]
    [InlineData("job: &name oven\nseed: 1", "anchors")]
    [InlineData("job: *name\nseed: 1", "aliases")]
    [InlineData("rounds: { count: !!int 3 }", "tags")]
    [InlineData("[a, b]: 1", "a key must be")]
    public void Sound_yaml_that_is_not_read_gets_one_line(string text, string reason)
    {
        var problems = new SpecProblems();

        Assert.Null(YamlSpecReader.Read(text, "job.yaml", problems));
        Assert.Contains(reason, Assert.Single(problems.All).Message, StringComparison.Ordinal);
    }
}
