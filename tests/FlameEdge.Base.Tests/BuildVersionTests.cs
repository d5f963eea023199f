using FlameEdge.Diagnostics;

namespace FlameEdge.Tests;

public sealed class BuildVersionTests
{
    [Theory]
    [InlineData("0.3.0", "0.3.0")]
    [InlineData("0.3.0+0123abcd456789ef0123abcd456789ef0123abcd", "0.3.0, commit 0123abcd")]
    [InlineData("1.0.0-rc.1+plant.0123abcd456789ef0123abcd456789ef0123abcd", "1.0.0-rc.1, commit 0123abcd")]
    [InlineData("0.3.0+north-plant", "0.3.0")]
    [InlineData("0.3.0+17", "0.3.0")]
    public void The_commit_is_named_only_if_the_build_knows_it(string built, string shown) =>
        Assert.Equal(shown, BuildVersion.Parse(built).ToString());
}
