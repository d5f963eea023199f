using System.Collections.Concurrent;
using System.Text.RegularExpressions;

namespace FlameEdge.Cli.Tests.Documentation;

/// <summary>The commands and options that our programs have, as their own <c>--help</c> lists them.</summary>
internal static partial class KnownCommands
{
    private static readonly ConcurrentDictionary<string, Task<(IReadOnlySet<string> Commands, IReadOnlySet<string> Options)>> s_helps = new(
        StringComparer.Ordinal
    );

    /// <summary>What is wrong with a command line; null where each of its commands and options exists.</summary>
    public static async Task<string?> FaultAsync(string program, IReadOnlyList<string> arguments)
    {
        var path = program;
        var index = 0;
        var help = await HelpAsync(path);
        for (; index < arguments.Count && help.Commands.Contains(arguments[index]); index++)
        {
            path += $" {arguments[index]}";
            help = await HelpAsync(path);
        }

        if (help.Commands.Count > 0 && index < arguments.Count && Plain().IsMatch(arguments[index]))
        {
            return $"there is no command '{path} {arguments[index]}'";
        }

        var unknown = arguments
            .Skip(index)
            .TakeWhile(word => word != "--")
            .Select(word => Option().Match(word).Value)
            .FirstOrDefault(option => option.Length > 0 && !help.Options.Contains(option));
        return unknown is null ? null : $"'{path}' has no option {unknown}";
    }

    private static Task<(IReadOnlySet<string> Commands, IReadOnlySet<string> Options)> HelpAsync(string path) =>
        s_helps.GetOrAdd(path, ReadAsync);

    private static async Task<(IReadOnlySet<string> Commands, IReadOnlySet<string> Options)> ReadAsync(string path)
    {
        using var output = new StringWriter();
        var words = path.Split(' ');
        string[] arguments = [.. words[1..], "--help"];
        var code =
            words[0] == "flame-edge"
                ? await FlameEdgeHost.RunAsync(arguments, null, null, output, output, CancellationToken.None)
                : await AgentHost.RunAsync(arguments, null, null, output, output, CancellationToken.None);
        Assert.True(code == ExitCode.Ok, $"{path} --help ended with {code}: {output}");
        return (Names("commands", FirstWord()), Names("options", Option()));

        HashSet<string> Names(string section, Regex name) =>
            [
                .. output
                    .ToString()
                    .Split("\n\n")
                    .Select(static part => part.Split('\n'))
                    .Where(lines => lines[0].Contains(section, StringComparison.OrdinalIgnoreCase))
                    .SelectMany(static lines => lines.Skip(1))
                    .SelectMany(line => name.Matches(Signature().Match(line).Value))
                    .Select(match => match.Value),
            ];
    }

    [GeneratedRegex("^[a-z][a-z-]*$", RegexOptions.None, 60_000)]
    private static partial Regex Plain();

    [GeneratedRegex(@"(?<![\w-])--?[a-zA-Z?][\w-]*", RegexOptions.None, 60_000)]
    private static partial Regex Option();

    // A help line: two blanks, the name with its arguments, two blanks or more, the description.
    [GeneratedRegex(@"^  \S.*?(?=  |\r?$)", RegexOptions.None, 60_000)]
    private static partial Regex Signature();

    [GeneratedRegex(@"(?<=^  )[\w-]+", RegexOptions.None, 60_000)]
    private static partial Regex FirstWord();
}
