namespace FlameEdge.Cli.Tests.Run;

public sealed class FileSurveyTests : Tool
{
    [Theory]
    [InlineData(24, true)]
    [InlineData(25, false)]
    public async Task A_last_line_with_the_sum_is_reported(int last, bool isSum)
    {
        var file = Write("oil.csv", $"shift,oil\n{string.Concat(Enumerable.Repeat("early,2\n", 12))}all,{last}\n");

        var (_, _, error) = await RunAsync("run", file);

        Assert.Equal(isSum, error.Contains("oil.csv:14: this line sums up other rows", StringComparison.Ordinal));
    }
}
