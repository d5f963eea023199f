using FlameEdge.Cli.Watching;
using FlameEdge.Testing;

namespace FlameEdge.Cli.Tests.Watching;

public sealed class GatewayNameTests
{
    [Theory]
    [InlineData("Cellar", "^cellar-[0-9a-f]{4}$")]
    [InlineData("a-very-long-name-of-a-small-computer", "^a-very-long-name-of-a-small-com-[0-9a-f]{4}$")]
    [InlineData("", "^gateway-[0-9a-f]{4}$")]
    public void Computers_with_one_host_name_get_different_names(string machine, string pattern)
    {
        var names = Enumerable.Range(0, 10).Select(_ => GatewayName.First(null, machine, new())).ToHashSet();

        Assert.All(names, name => Assert.Matches(pattern, name.Text));
        Assert.All(names, static name => Assert.True(name.IsChosen));
        Assert.NotEqual(1, names.Count);
    }

    [Fact]
    public void A_given_name_and_a_name_that_is_the_login_get_no_digits()
    {
        Assert.Equal(new("north-1", false), GatewayName.First("north-1", "cellar", new()));
        Assert.Equal(new("cellar", false), GatewayName.First(null, "cellar", new() { PasswordFile = "password" }));
    }

    [Theory]
    [InlineData("cellar-3f9a", true)]
    [InlineData("cellar-0000", false)]
    [InlineData(null, false)]
    public void A_stored_name_may_be_replaced_only_if_watch_has_noted_it(string? noted, bool isChosen)
    {
        using var root = new TemporaryFolder();
        var folder = new WatchFolder(root.Path);
        if (noted is not null)
        {
            File.WriteAllText(folder.ChosenNameFile, noted);
        }

        Assert.Equal(isChosen, GatewayName.Stored("cellar-3f9a", folder, new(), new()).IsChosen);
    }
}
