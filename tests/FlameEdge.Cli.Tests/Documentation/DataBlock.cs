using System.Text.Json;
using System.Text.RegularExpressions;
using FlameEdge.JobFile;
using FlameEdge.Testing;
using FlameEdge.Topology;

namespace FlameEdge.Cli.Tests.Documentation;

/// <summary>Checks blocks of YAML and JSON: that they can be read at all, and by their mark that a program accepts them.</summary>
internal static partial class DataBlock
{
    private const string From = "from: ";

    private static readonly JsonDocumentOptions s_lenient = new()
    {
        AllowTrailingCommas = true,
        CommentHandling = JsonCommentHandling.Skip,
    };
    private static readonly string s_sample = Path.Combine(SharedData.RepositoryRoot, "samples", "federated-vibration", "job.yaml");

    /// <summary>What is wrong with a block; null for nothing.</summary>
    public static Task<string?> FaultAsync(CodeBlock block) =>
        block.Mark switch
        {
            "job" => ExpandAsync(block.Text, block.Language),
            "topology" => ExpandAsync(
                Topology().IsMatch(block.Text) ? block.Text : $"topology:\n{string.Concat(block.Lines.Select(line => $"  {line}\n"))}",
                block.Language
            ),
            "configuration" => ExplainAsync(block.Text, null),
            "policy" => ExplainAsync("{}", block.Text),
            "" or "shows" => Task.FromResult(
                block.Language switch
                {
                    "json" => JsonFault(block),
                    "yaml" => YamlFault(block),
                    _ => null,
                }
            ),
            var mark when mark.StartsWith(From, StringComparison.Ordinal) => Task.FromResult(ExcerptFault(block, mark[From.Length..])),
            _ when block.Runs => Task.FromResult<string?>(null),
            var other => Task.FromResult<string?>(
                $"nobody knows the mark '{other}'; there are run, shows, job, from, topology, configuration and policy"
            ),
        };

    private static string? ExcerptFault(CodeBlock block, string file)
    {
        var source = File.ReadLines(Path.Combine(SharedData.RepositoryRoot, file)).Select(static line => line.Trim());
        var missing = block.Lines.Select(static line => line.Trim()).Except(source, StringComparer.Ordinal).FirstOrDefault();
        return missing is null ? null : $"{file} has no line '{missing}'";
    }

    /// <summary>A part of a job is put in the place of that part of samples/federated-vibration.</summary>
    private static async Task<string?> ExpandAsync(string text, string language)
    {
        using var folder = new TemporaryFolder();
        var job = folder[language == "json" ? "job.json" : "job.yaml"];
        if (language != "json")
        {
            var written = Key().Matches(text).Select(match => match.Value).ToHashSet(StringComparer.Ordinal);
            if (written.Contains("datasets"))
            {
                written.Add("evaluation"); // It names one of the datasets.
            }

            var kept = Section()
                .Matches(await File.ReadAllTextAsync(s_sample))
                .Select(match => match.Value)
                .Where(section => !written.Contains(Key().Match(section).Value));
            text =
                $"{text}\n{string.Concat(written.Contains("topology") && written.Contains("datasets") && written.Contains("job") ? [] : kept)}";
        }

        await File.WriteAllTextAsync(job, text);
        var (code, _, error) = await Outcome.OfAsync("topology", "expand", job);
        return code == ExitCode.Ok ? null : error.Trim();
    }

    /// <summary>A configuration may stand without its braces; a policy that it names is an empty one here.</summary>
    private static async Task<string?> ExplainAsync(string configuration, string? policy)
    {
        using var folder = new TemporaryFolder();
        await File.WriteAllTextAsync(
            folder["agent.json"],
            configuration.TrimStart().StartsWith('{') ? configuration : $"{{{configuration}}}"
        );
        await File.WriteAllTextAsync(folder["policy.json"], policy ?? "{}");
        string[] policies =
            policy is not null || configuration.Contains("\"policy\"", StringComparison.Ordinal)
                ? ["--set", $"policy={folder["policy.json"]}"]
                : [];
        var (code, _, error) = await Outcome.OfAsync([
            "config",
            "explain",
            "--config",
            folder["agent.json"],
            "--state",
            folder["state"],
            .. policies,
        ]);
        return code == ExitCode.Ok ? null : error.Trim();
    }

    /// <summary>
    /// One value, the members of an object without its braces, or a value on each line. An ellipsis stands for what was left out.
    /// </summary>
    private static string? JsonFault(CodeBlock block)
    {
        var text = Ellipsis().Replace(block.Text, string.Empty);
        return
            FaultOf(text) is not { } fault
            || FaultOf($"{{{text}}}") is null
            || block.Lines.Where(line => line.Trim().Length > 0).All(line => FaultOf(Ellipsis().Replace(line, string.Empty)) is null)
            ? null
            : fault;
    }

    private static string? FaultOf(string json)
    {
        try
        {
            using var document = JsonDocument.Parse(json, s_lenient);
            return null;
        }
        catch (JsonException error)
        {
            return $"this is no JSON: {error.Message}";
        }
    }

    private static string? YamlFault(CodeBlock block)
    {
        var found = new SpecProblems();
        YamlSpecReader.Read(Ellipsis().Replace(block.Text, string.Empty), block.Page, found);
        return found.IsEmpty ? null : $"this is no YAML: {found.All[0]}";
    }

    [GeneratedRegex("^topology:", RegexOptions.Multiline | RegexOptions.ExplicitCapture, 60_000)]
    private static partial Regex Topology();

    [GeneratedRegex("^[a-zA-Z]+(?=:)", RegexOptions.Multiline | RegexOptions.ExplicitCapture, 60_000)]
    private static partial Regex Key();

    [GeneratedRegex(@"^[a-zA-Z]+:.*\n((?![a-zA-Z]+:).*\n)*", RegexOptions.Multiline | RegexOptions.ExplicitCapture, 60_000)]
    private static partial Regex Section();

    [GeneratedRegex(@",?\s*…", RegexOptions.ExplicitCapture, 60_000)]
    private static partial Regex Ellipsis();
}
