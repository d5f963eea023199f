using System.Text.Json;
using FlameEdge.Agent.Configuration;
using FlameEdge.Control.Fleet;
using FlameEdge.Diagnostics;
using FlameEdge.Testing;

namespace FlameEdge.Agent.Tests;

public sealed class PolicyReaderTests : IDisposable
{
    private readonly TemporaryFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Fact]
    public void A_policy_has_the_spellings_of_other_settings()
    {
        var policy = Read("""{ "//": "why", "history": "no", "most": { "//": "small", "memoryBytes": "512MB", "power": "Solar" } }""");

        Assert.False(policy.History);
        Assert.Equal(new() { MemoryBytes = 512_000_000, Power = "solar" }, policy.Most);
    }

    [Fact]
    public void The_floor_is_five_rows_unless_the_policy_names_another()
    {
        Assert.Equal([5, 5, 1], [new AgentPolicy().LeastRows, Read("{}").LeastRows, Read("""{ "leastRows": 1 }""").LeastRows]);
        Assert.Throws<TopologyException>(() => Read("""{ "leastRows": 0 }"""));
    }

    [Fact]
    public void Each_limit_is_read()
    {
        foreach (var limit in typeof(AgentLimits).GetProperties())
        {
            var key = JsonNamingPolicy.CamelCase.ConvertName(limit.Name);
            var value = key switch
            {
                "isMetered" => "true",
                "power" => "\"solar\"",
                "trainingWindows" => """["22:00-06:00"]""",
                _ => "7",
            };

            Assert.Equal(value, JsonSerializer.Serialize(limit.GetValue(Read($$"""{ "most": { "{{key}}": {{value}} } }""").Most)));
        }
    }

    [Fact]
    public void What_releases_have_accepted_keeps_its_meaning()
    {
        var policy = Read("""{ "jobs": ["a"], "jobs": [], "programs": null, /* none */ "most": { "workers": 0, "threads": 2.0 }, }""");

        Assert.Equal([], policy.Jobs);
        Assert.Null(policy.Programs);
        Assert.Equal(new() { Workers = 0, Threads = 2 }, policy.Most);
    }

    [Theory]
    [InlineData("jobs", "\"a\"")]
    [InlineData("controllers", "[null]")]
    [InlineData("requireSigned", "null")]
    [InlineData("history", "\"never\"")]
    [InlineData("most", """{ "thread": 2 }""")]
    [InlineData("most", """{ "memoryBytes": "much" }""")]
    public void A_wrong_value_is_refused_with_its_line(string key, string value) =>
        Assert.Matches($@"policy\.json:2:\d+: .*{key}", Assert.Throws<TopologyException>(() => Read($"{{\n\"{key}\": {value} }}")).Message);

    private AgentPolicy Read(string text)
    {
        File.WriteAllText(_folder["policy.json"], text);
        return AgentPolicy.Read(_folder["policy.json"]);
    }
}
