using System.CommandLine;
using System.Text.Json.Nodes;
using FlameEdge.Agent;
using FlameEdge.Cli;
using FlameEdge.Running;
using FlameEdge.Testing;

namespace FlameEdge.Reference.Tests;

/// <summary>Scripts and job files of the last release find their commands, options and keys. The reference data lists them.</summary>
[Trait("Category", "Golden")]
public sealed class ReleasedNameTests
{
    private const string Release = "7e1fb30c";

    [Fact]
    public void Both_programs_have_each_verb_and_option()
    {
        var tool = FlameEdgeHost.Verbs(FlameEdgeHost.PartsOf(null, null));
        var agent = AgentHost.Verbs(HostParts.Of(null, null));

        Assert.All(File.ReadAllLines(Listed("cli-flame-edge.txt")), line => Assert.True(Has(tool, line)));
        Assert.All(File.ReadAllLines(Listed("cli-agent.txt")), line => Assert.True(Has(agent, line)));
    }

    [Fact]
    public void A_job_file_has_each_key()
    {
        var released = KeysOf(Listed("job.schema.json"));

        Assert.Contains("/rounds/deadline", released);
        Assert.Empty(released.Except(KeysOf(Path.Combine(SharedData.RepositoryRoot, "docs", "job.schema.json"))));
    }

    private static string Listed(string file)
    {
        Assert.SkipWhen(SharedData.IsAbsent, SharedData.Absent);
        return SharedData.Path("release", Release, "surface", file);
    }

    // Lines are such as "(root) verb job" and "job show option --out <DIR>".
    private static bool Has(Command root, string line)
    {
        var words = line.Split([' ', ','], StringSplitOptions.RemoveEmptyEntries);
        var kind = Array.FindIndex(words, static word => word is "verb" or "option" or "argument");
        var command = words[..kind]
            .Except(["(root)"])
            .Aggregate(root, static (outer, name) => outer.Subcommands.Single(verb => verb.Name == name));
        var options = command.Options.Concat(root.Options.Where(static option => option.Recursive));
        var names = options.SelectMany(static option => option.Aliases.Append(option.Name));
        return words[kind] switch
        {
            "verb" => command.Subcommands.Any(verb => verb.Name == words[kind + 1]),
            "option" => words.Where(static word => word[0] == '-').All(names.Contains),
            _ => command.Arguments.Count > 0,
        };
    }

    private static List<string> KeysOf(string schema) => [.. Keys(JsonNode.Parse(File.ReadAllText(schema)), string.Empty)];

    private static IEnumerable<string> Keys(JsonNode? node, string path) =>
        node switch
        {
            JsonArray choices => choices.SelectMany(choice => Keys(choice, path)),
            JsonObject schema => schema.SelectMany(entry =>
                entry switch
                {
                    ("properties", JsonObject keys) => keys.SelectMany(key =>
                        Keys(key.Value, $"{path}/{key.Key}").Append($"{path}/{key.Key}")
                    ),
                    ("$ref", var link) => Keys(
                        $"{link}".Split('/')[1..].Aggregate((JsonNode?)node.Root, static (outer, name) => outer?[name]),
                        path
                    ),
                    ("$defs" or "definitions", _) => [],
                    _ => Keys(entry.Value, path),
                }
            ),
            _ => [],
        };
}
