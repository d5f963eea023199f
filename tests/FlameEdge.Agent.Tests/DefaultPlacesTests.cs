using FlameEdge.Agent.Configuration;
using FlameEdge.Testing;

namespace FlameEdge.Agent.Tests;

public sealed class DefaultPlacesTests : IDisposable
{
    private readonly TemporaryFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Fact]
    public void Files_at_the_former_places_are_named_with_the_options_that_open_them()
    {
        var former = new DefaultPlaces(_folder["agent.json"], _folder["var"]);
        var present = new DefaultPlaces(_folder["user", "agent.json"], _folder["user", "state"]);
        Assert.Empty(present.UnusedAt(former, isConfigNamed: false, isStateNamed: false));

        Directory.CreateDirectory(former.State);
        File.WriteAllText(former.Config, "{}");

        Assert.Collection(
            present.UnusedAt(former, isConfigNamed: false, isStateNamed: false),
            line => Assert.Contains($"--config {former.Config}", line, StringComparison.Ordinal),
            line => Assert.EndsWith($"--state {former.State}", line, StringComparison.Ordinal)
        );
        Assert.Empty(present.UnusedAt(former, isConfigNamed: true, isStateNamed: true));
        Assert.Empty(former.UnusedAt(former, isConfigNamed: false, isStateNamed: false));
    }
}
