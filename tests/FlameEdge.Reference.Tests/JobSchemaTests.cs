using System.Globalization;
using System.Text;
using System.Text.Json;
using System.Text.Json.Nodes;
using FlameEdge.JobFile;
using FlameEdge.JobFile.Reading;
using FlameEdge.Testing;
using FlameEdge.Topology;

namespace FlameEdge.Reference.Tests;

/// <summary>Editors and programs agree on job files.</summary>
public class JobSchemaTests
{
    private static readonly JsonElement s_schema = JsonElement.Parse(
        File.ReadAllText(Path.Combine(SharedData.RepositoryRoot, "docs", "job.schema.json"))
    );

    public static TheoryData<string> Samples =>
        [
            .. Directory
                .EnumerateFiles(Path.Combine(SharedData.RepositoryRoot, "samples"), "*.yaml", SearchOption.AllDirectories)
                .Where(path => File.ReadLines(path).Any(line => line.StartsWith("topology:", StringComparison.Ordinal)))
                .Select(path => Path.GetRelativePath(SharedData.RepositoryRoot, path)),
        ];

    [Theory]
    [MemberData(nameof(Samples))]
    public void A_sample_keeps_to_the_schema(string path)
    {
        var problems = new SpecProblems();

        var job = YamlSpecReader.Read(File.ReadAllText(Path.Combine(SharedData.RepositoryRoot, path)), path, problems);

        Assert.Empty(problems.All);
        Assert.Empty(new SchemaCheck(s_schema).Faults(Json(job)));
    }

    [Fact]
    public void The_examples_keep_to_the_schema() =>
        Assert.Empty(
            s_schema
                .GetProperty("$defs")
                .EnumerateObject()
                .Where(element => element.Value.TryGetProperty("examples", out _))
                .SelectMany(element =>
                    element
                        .Value.GetProperty("examples")
                        .EnumerateArray()
                        .SelectMany(example => new SchemaCheck(s_schema).Faults(element.Name, JsonNode.Parse(example.GetRawText())))
                )
        );

    [Theory]
    [InlineData("""{ "kind": "fedgft", "fair": "sp", "feature": "age" }""", true)]
    [InlineData("\"fedgft\"", false)]
    [InlineData("\"fedprox\"", false)]
    [InlineData("\"scaffold\"", true)]
    [InlineData("\"${optimizer}\"", true)]
    [InlineData("\"sgd\"", false)]
    public void The_schema_takes_the_optimizers_that_the_reader_takes(string optimizer, bool isSound)
    {
        var job = JsonNode.Parse(
            $$"""
            { "job": "a", "parameters": { "optimizer": "fedadam" }, "topology": { "roles": [{ "name": "t", "isDataConsumer": true },
            { "name": "a" }], "channels": [{ "name": "c", "pair": ["t", "a"] }] }, "datasets": ["d"], "optimizer": {{optimizer}} }
            """
        );
        var problems = new SpecProblems();

        JobReader.Read(
            JsonSpecReader.Read(Encoding.UTF8.GetBytes(job!.ToJsonString()), "job.json", problems)!,
            "/",
            [],
            Programs.BuiltIn,
            problems
        ); // It is JSON.

        Assert.Equal((isSound, isSound), (!new SchemaCheck(s_schema).Faults(job).Any(), problems.IsEmpty));
    }

    /// <summary>What an editor sees of a YAML file.</summary>
    private static JsonNode? Json(SpecNode? node) =>
        node switch
        {
            SpecMapping mapping => new JsonObject(mapping.Entries.Select(entry => KeyValuePair.Create(entry.Key.Text, Json(entry.Value)))),
            SpecSequence list => new JsonArray([.. list.Items.Select(Json)]),
            SpecScalar { IsNull: false, IsQuoted: false } scalar
                when double.TryParse(scalar.Text, NumberStyles.Float, CultureInfo.InvariantCulture, out var number) => JsonValue.Create(
                number
            ),
            SpecScalar { IsNull: false, IsQuoted: false, Text: "true" or "false" } scalar => JsonValue.Create(scalar.Text == "true"),
            SpecScalar { IsNull: false } scalar => JsonValue.Create(scalar.Text),
            _ => null,
        };
}
