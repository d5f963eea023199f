using System.CommandLine;
using System.CommandLine.Completions;
using System.CommandLine.Parsing;
using System.Globalization;
using FlameEdge.Topology;

namespace FlameEdge.Agent.Output;

/// <summary>Describes the faults of a command line, one line each, and suggests the nearest word for a typo.</summary>
internal static class ParseFaults
{
    /// <summary>
    /// The lines for a parse result with at least one fault. Words after an unknown verb or option are not shown, because they may be a
    /// password.
    /// </summary>
    public static IEnumerable<string> Of(ParseResult parsed)
    {
        var command = parsed.CommandResult.Command;
        if (UnknownOptions(parsed) is { Count: > 0 } unknown)
        {
            var options = command.Options.Select(option => option.Name).Append("--help").ToList();
            return unknown.Select(option => Unknown("option", option, Nearest(option, options)));
        }

        var verbs = VerbsOf(command);
        if (verbs.Count > 0 && command.Action is null)
        {
            var fault = parsed.UnmatchedTokens is [var mistyped, ..]
                ? Unknown("command", mistyped, Nearest(mistyped, verbs) ?? Deeper(mistyped, command))
                : "a command is missing";
            return [$"{fault}; use {string.Join(", ", verbs)}"];
        }

        return parsed.Errors.Select(fault =>
            (fault.SymbolResult is OptionResult option ? WrongValue(option) : null) ?? fault.Message.TrimEnd('.')
        );
    }

    /// <summary>A hint with the command that shows the help of the given verb.</summary>
    public static string Help(ParseResult parsed)
    {
        var words = new List<string>();
        for (SymbolResult? at = parsed.CommandResult; at is CommandResult { Command: var command }; at = at.Parent)
        {
            words.Insert(0, command is RootCommand ? RootCommand.ExecutableName : command.Name);
        }

        return $"{string.Join(' ', words)} --help lists the options";
    }

    /// <summary>Finds unknown options, including those that the parser took for an argument.</summary>
    private static List<string> UnknownOptions(ParseResult parsed) =>
        [
            .. parsed
                .CommandResult.Children.OfType<ArgumentResult>()
                .SelectMany(argument => argument.Tokens)
                .Select(token => token.Value)
                .Where(text => text.StartsWith("--", StringComparison.Ordinal))
                .Concat(parsed.UnmatchedTokens.Where(text => text.StartsWith('-')))
                .Select(text => text.Split('=')[0]),
        ];

    /// <summary>The error for an option whose value is not a whole number or not an allowed word; null for other faults.</summary>
    private static string? WrongValue(OptionResult result)
    {
        var option = result.Option;
        var words = option.GetCompletions(CompletionContext.Empty).Select(word => word.Label).ToList();
        foreach (var text in result.Tokens.Select(token => token.Value))
        {
            if (words.Count > 0 && !words.Contains(text))
            {
                return $"{option.Name} is '{text}', but must be one of {string.Join(", ", words)}"
                    + $"{(Nearest(text, words) is { } nearest ? $" (did you mean '{nearest}'?)" : string.Empty)}";
            }

            if (
                (Nullable.GetUnderlyingType(option.ValueType) ?? option.ValueType) is var type
                && (type == typeof(int) || type == typeof(ulong))
                && !decimal.TryParse(text, NumberStyles.AllowLeadingSign, CultureInfo.InvariantCulture, out _)
            )
            {
                return $"{option.Name} is '{text}', but must be a whole number";
            }
        }

        return null;
    }

    private static string Unknown(string kind, string word, string? nearest) =>
        $"there is no {kind} '{word}'{(nearest is null ? string.Empty : $" (did you mean '{nearest}'?)")}";

    /// <summary>The known word that starts with the given one, or else the one with the fewest edits.</summary>
    private static string? Nearest(string word, List<string> known) =>
        (word.TrimStart('-').Length > 1 ? known.Find(name => name.StartsWith(word, StringComparison.OrdinalIgnoreCase)) : null)
        ?? NearestName.Of(word, known);

    /// <summary>Finds a verb that belongs to a group, such as <c>job validate</c> for <c>validate</c>.</summary>
    private static string? Deeper(string word, Command command) =>
        command.Subcommands.Where(group => VerbsOf(group).Contains(word)).Select(group => $"{group.Name} {word}").FirstOrDefault();

    private static List<string> VerbsOf(Command command) => [.. command.Subcommands.Where(verb => !verb.Hidden).Select(verb => verb.Name)];
}
