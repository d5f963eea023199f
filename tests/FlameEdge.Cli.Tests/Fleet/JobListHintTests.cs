using FlameEdge.Cli.Operating;

namespace FlameEdge.Cli.Tests.Fleet;

/// <summary>The command that a controller prints at its start can be pasted into a shell.</summary>
public sealed class JobListHintTests
{
    [Theory]
    [InlineData("plant-1", "plant-1")]
    [InlineData("plant 1", "\"plant 1\"")]
    [InlineData("o'neill", "\"o'neill\"")]
    [InlineData("o'$neill", @"'o'\''$neill'")]
    [InlineData(@"plant\desk", @"'plant\desk'")]
    [InlineData("desk[1]", "\"desk[1]\"")]
    public void A_value_stays_one_word(string user, string written) =>
        Assert.EndsWith($"--user {written}", WatchCommand.Of(new() { User = user }, "controller"), StringComparison.Ordinal);
}
