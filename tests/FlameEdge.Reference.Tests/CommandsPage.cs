using System.Collections;
using System.CommandLine;
using System.CommandLine.Completions;
using System.CommandLine.Help;
using System.Globalization;
using FlameEdge.Agent;
using FlameEdge.Agent.Settings;
using FlameEdge.Agent.Verbs;
using FlameEdge.Cli;
using FlameEdge.Cli.Operating;
using FlameEdge.Running;

namespace FlameEdge.Reference.Tests;

/// <summary>commands.md: what <c>--help</c> shows of every command, on one page.</summary>
internal static class CommandsPage
{
    private const string BrokerHeading = "Broker options";
    private const string FleetHeading = "Fleet options";

    // Options that many commands share stand in a table of their own.
    private static readonly Dictionary<string, Option[]> s_shared = new(StringComparer.Ordinal)
    {
        [BrokerHeading] = OptionsOf(verb => _ = new BrokerArguments(verb, hasSettings: false)),
        [FleetHeading] =
        [
            .. OptionsOf(verb => _ = new OperatorArguments(verb, hasFormat: false))
                .ExceptBy(OptionsOf(verb => _ = new BrokerArguments(verb)).Select(option => option.Name), option => option.Name),
        ],
    };

    public static string Write()
    {
        var page = new Markdown("Commands", "the descriptions of commands and options in src");
        page.Paragraph(
            "`flame-edge` is the tool for people who write jobs and run a fleet. `flame-edge-agent` is the program on a gateway. "
                + "`--help` shows the same texts as this page."
        );
        page.Paragraph(
            """
            - Numbers have a decimal point. `~` stands for your home folder.
            - Results go to standard output, and everything else to standard error. The [exit code](../exit-codes.md) tells a script how a command ended.
            - [running.md](../running.md) describes the files that `flame-edge run` writes.
            """
        );
        var tool = FlameEdgeHost.Verbs(FlameEdgeHost.PartsOf(null, null));
        var agent = AgentHost.Verbs(HostParts.Of(null, null));
        page.Table(
            ["command", "what it does"],
            [
                .. Commands("flame-edge", tool)
                    .Concat(Commands("flame-edge-agent", agent))
                    .Select(command => (string[])[$"[`{command.Name}`]({Markdown.Anchor(command.Name)})", command.Verb.Description!]),
            ]
        ); // Every command has a description.
        WriteShared(page);
        foreach (var (name, verb) in Commands("flame-edge", tool).Concat(Commands("flame-edge-agent", agent)))
        {
            Write(page, name, verb);
        }

        return page.ToString();
    }

    /// <summary>The commands that do something, with their whole names.</summary>
    private static IEnumerable<(string Name, Command Verb)> Commands(string name, Command command) =>
        command
            .Subcommands.Where(verb => !verb.Hidden)
            .SelectMany(verb => verb.Subcommands.Count > 0 ? Commands($"{name} {verb.Name}", verb) : [($"{name} {verb.Name}", verb)]);

    private static Option[] OptionsOf(Action<Command> add)
    {
        var verb = new Command("any");
        add(verb);
        return [.. verb.Options];
    }

    private static void WriteShared(Markdown page)
    {
        page.Heading(2, BrokerHeading);
        page.Paragraph(
            $"Commands that connect to a broker take these options. All but `run` also take them from environment variables, and "
                + $"from the file `{SettingsFile.DefaultName}` in the current folder. `--config FILE` or `FLAMEEDGE_CONFIG` names "
                + $"another file."
        );
        page.Code(
            "json",
            """{ "broker": "mqtts://broker.plant.local:8883", "caFile": "ca.pem", "certificateFile": "desk.pem", "keyFile": "desk.key", "name": "desk" }"""
        );
        page.Paragraph(
            "The command line counts before a variable, and a variable before the file. Relative paths in the file start at its folder."
        );
        WriteShared(page, s_shared[BrokerHeading]);
        page.Heading(2, FleetHeading);
        page.Paragraph(
            $"Commands that work with a running fleet also take these options, in the same ways. For `flame-edge controller`, the "
                + $"key `controller` gives the name of the controller itself."
        );
        WriteShared(page, s_shared[FleetHeading]);
    }

    private static void WriteShared(Markdown page, Option[] options) =>
        page.Table(
            ["option", "meaning", "default", "key in the file", "variable"],
            [
                .. options.Select(option =>
                    (string[])
                        [
                            .. Cells(option),
                            SettingOf(option) is { } setting ? $"`{setting.Key}`" : string.Empty,
                            SettingOf(option) is { } other ? $"`{other.Variable}`" : string.Empty,
                        ]
                ),
            ]
        );

    private static ClientSetting? SettingOf(Option option) => ClientSetting.All.FirstOrDefault(setting => setting.Option == option.Name);

    private static void Write(Markdown page, string name, Command verb)
    {
        page.Heading(2, name);
        var arguments = verb.Arguments.Where(static argument => !argument.Hidden).ToList();
        page.Paragraph(verb.Description!); // Every command has a description.
        page.Paragraph(
            $"`{name}{string.Concat(arguments.Select(Place))}"
                + $"{string.Concat(verb.Options.Where(option => option.Required).Select(option => $" {NameOf(option)}"))} [options]`"
        );
        string[] shared =
        [
            .. s_shared
                .Where(group => group.Value.All(option => Same(verb, option) || option.Name == "--broker"))
                .Select(group => group.Key),
        ];
        var own = verb.Options.Where(option =>
            !option.Hidden
            && option is not HelpOption and not SettingsOption
            && !shared.Any(heading => s_shared[heading].Any(other => IsSame(option, other)))
        );
        page.Table(
            ["argument or option", "meaning", "default"],
            [
                .. arguments.Select(argument =>
                    (string[])
                        [
                            $"`{argument.Name}`",
                            Sentence(argument.Description!, []),
                            argument.Arity.MinimumNumberOfValues > 0 ? "required" : string.Empty,
                        ]
                ),
                .. own.Select(Cells),
            ]
        ); // Every argument has a description.
        if (shared.Length > 0)
        {
            var where = verb.Options.Any(option => option is SettingsOption) ? string.Empty : ", on the command line only";
            page.Paragraph(
                $"It also takes the {string.Join(" and the ", shared.Select(heading => $"[{heading.ToLowerInvariant()}]({Markdown.Anchor(heading)})"))}{where}."
            );
        }
    }

    private static string Place(Argument argument) =>
        argument.Arity.MinimumNumberOfValues > 0 ? $" {argument.Name}"
        : argument.Arity.MaximumNumberOfValues > 1 ? $" [{argument.Name}…]"
        : $" [{argument.Name}]";

    private static bool Same(Command verb, Option option) => verb.Options.Any(own => IsSame(own, option));

    private static bool IsSame(Option one, Option other) =>
        one.Name == other.Name && one.Description == other.Description && one.Required == other.Required;

    private static string[] Cells(Option option) =>
        // Every option has a description.
        [$"`{NameOf(option)}`", Sentence(option.Description!, WordsOf(option)), option.Required ? "required" : DefaultOf(option)];

    private static string NameOf(Option option) =>
        option.ValueType == typeof(bool) ? option.Name : $"{option.Name} {option.HelpName ?? "WORD"}";

    private static string[] WordsOf(Option option) =>
        option.ValueType == typeof(bool) ? [] : [.. option.GetCompletions(CompletionContext.Empty).Select(word => word.Label)];

    /// <summary>The description with the words that are accepted, unless it names them itself.</summary>
    private static string Sentence(string description, string[] words) =>
        words.Length == 0 || words.All(word => description.Contains(word, StringComparison.Ordinal))
            ? description
            : $"{description}: {Markdown.Words(words)}";

    private static string DefaultOf(Option option) =>
        !option.HasDefaultValue || option.ValueType == typeof(bool)
            ? string.Empty
            : option.GetDefaultValue() switch
            {
                null => string.Empty,
                string text => $"`{text}`",
                IEnumerable items => Markdown.Words(items.Cast<object>().Select(item => item.ToString()!)), // Texts.
                IFormattable number => number.ToString(null, CultureInfo.InvariantCulture),
                var other => other.ToString()!,
            };
}
