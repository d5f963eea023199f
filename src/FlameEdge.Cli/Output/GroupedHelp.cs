using System.CommandLine;
using System.CommandLine.Help;
using System.CommandLine.Invocation;

namespace FlameEdge.Cli.Output;

/// <summary>Writes the parser's help with a long list split into groups. The parser has no public way to change its layout.</summary>
internal sealed class GroupedHelp(HelpAction usual) : SynchronousCommandLineAction
{
    private static readonly HelpGroup[] s_verbs =
    [
        new("Commands to train on this machine:", ["run", "compare", "model"]),
        new("Commands for federated learning on a fleet of agents:", ["controller", "fleet", "job", "topology", "config"]),
        new("Commands to watch machines:", ["watch", "service", "learn", "live", "alarms", "view", "people"]),
        new("Commands to set up and check a plant:", ["doctor", "identity", "broker", "sensor"]),
        new("Commands for research:", ["canoe"]),
    ];

    /// <inheritdoc/>
    public override bool ClearsParseErrors => true;

    /// <summary>Makes this the help of a program and of all its verbs.</summary>
    public static void Use(RootCommand verbs)
    {
        var help = verbs.Options.OfType<HelpOption>().Single();
        help.Action = help.Action is HelpAction usual ? new GroupedHelp(usual) : help.Action;
    }

    /// <inheritdoc/>
    public override int Invoke(ParseResult parseResult)
    {
        var command = parseResult.CommandResult.Command;
        var (heading, groups) =
            command == parseResult.RootCommandResult.Command ? ("Commands:", s_verbs)
            : command is IGroupedOptions verb ? ("Options:", verb.Groups)
            : (string.Empty, []);
        if (groups.Length == 0)
        {
            return usual.Invoke(parseResult);
        }

        var streams = parseResult.InvocationConfiguration;
        var output = streams.Output;
        using var text = new StringWriter();
        streams.Output = text;
        var code = usual.Invoke(parseResult);
        streams.Output = output;
        var sections = text.ToString().ReplaceLineEndings("\n").TrimEnd().Split("\n\n");
        output.WriteLine(
            string.Join(
                "\n\n",
                sections.SelectMany(section => section.StartsWith(heading, StringComparison.Ordinal) ? Split(section, groups) : [section])
            )
        );
        output.WriteLine();
        return code;
    }

    // A row begins with two spaces and its name. Rows that no group names come last.
    private static IEnumerable<string> Split(string section, HelpGroup[] groups)
    {
        var lines = section.Split('\n');
        var titles = groups.Select(static group => group.Title).Append($"Other {lines[0].ToLowerInvariant()}").ToList();
        var rows = titles.ConvertAll(static _ => new List<string>());
        var at = groups.Length;
        foreach (var line in lines.Skip(1))
        {
            if (line is [' ', ' ', not ' ', ..])
            {
                var name = line[2..].Split(' ', ',')[0];
                at = Array.FindIndex(groups, group => group.Names.Contains(name)) is >= 0 and var found ? found : groups.Length;
            }

            rows[at].Add(line);
        }

        return titles
            .Zip(rows)
            .Where(static group => group.Second.Count > 0)
            .Select(static group => string.Join('\n', group.Second.Prepend(group.First)));
    }
}

/// <summary>Verbs or options that the help lists under one title.</summary>
internal sealed record HelpGroup(string Title, IReadOnlyList<string> Names);

/// <summary>A verb whose help lists its options in groups.</summary>
internal interface IGroupedOptions
{
    HelpGroup[] Groups { get; }
}
