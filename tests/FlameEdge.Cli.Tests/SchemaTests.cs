using System.Text.Json;
using FlameEdge.Testing;
using FlameEdge.Topology;

namespace FlameEdge.Cli.Tests;

public class SchemaTests
{
    /// <summary>The keys of all elements, by the element's name in the schema.</summary>
    private static readonly Dictionary<string, string[]> s_keys = new(StringComparer.Ordinal)
    {
        ["job"] = JobKeys.Job,
        ["optimizer"] = JobKeys.Optimizer,
        ["robust"] = JobKeys.Robust,
        ["privacy"] = JobKeys.Privacy,
        ["secureAggregation"] = JobKeys.SecureAggregation,
        ["personal"] = JobKeys.Personal,
        ["sampler"] = JobKeys.Sampler,
        ["topology"] = JobKeys.Topology,
        ["role"] = JobKeys.Role,
        ["channel"] = JobKeys.Channel,
        ["selector"] = JobKeys.Selector,
        ["codec"] = JobKeys.Codec,
        ["groupBy"] = JobKeys.GroupBy,
        ["dataset"] = JobKeys.Dataset,
        ["label"] = JobKeys.Label,
        ["feature"] = JobKeys.Feature,
        ["csv"] = JobKeys.Csv,
        ["window"] = JobKeys.Window,
        ["rows"] = JobKeys.Rows,
        ["partition"] = JobKeys.Partition,
        ["standardize"] = JobKeys.Standardize,
        ["model"] = JobKeys.Model,
        ["training"] = JobKeys.Training,
        ["rounds"] = JobKeys.Rounds,
        ["fleet"] = JobKeys.Fleet,
        ["needs"] = JobKeys.Needs,
        ["canoe"] = JobKeys.Canoe,
        ["lockstep"] = JobKeys.Lockstep,
        ["value"] = JobKeys.Value,
    };

    private const string OfPrograms = "programSettings";

    [Fact]
    public void The_published_schema_has_the_keys_that_the_reader_knows()
    {
        using var schema = JsonDocument.Parse(File.ReadAllText(Path.Combine(SharedData.RepositoryRoot, "docs", "job.schema.json")));
        var elements = schema
            .RootElement.GetProperty("$defs")
            .EnumerateObject()
            .Where(element => element.Name != OfPrograms && element.Value.TryGetProperty("properties", out _))
            .ToList();

        Assert.Equal(s_keys.Keys.Order(StringComparer.Ordinal), elements.Select(element => element.Name).Order(StringComparer.Ordinal));
        Assert.All(elements, element =>
            Assert.Equal(
                s_keys[element.Name].Order(StringComparer.Ordinal),
                element.Value.GetProperty("properties").EnumerateObject().Select(key => key.Name).Order(StringComparer.Ordinal)
            )
        );
    }

    [Fact]
    public void The_published_schema_has_the_settings_of_programs()
    {
        using var schema = JsonDocument.Parse(File.ReadAllText(Path.Combine(SharedData.RepositoryRoot, "docs", "job.schema.json")));

        Assert.Equal(
            Programs.BuiltIn.SelectMany(Programs.SettingsOf).Order(StringComparer.Ordinal),
            schema
                .RootElement.GetProperty("$defs")
                .GetProperty(OfPrograms)
                .GetProperty("properties")
                .EnumerateObject()
                .Select(key => key.Name)
                .Order(StringComparer.Ordinal)
        );
    }
}
