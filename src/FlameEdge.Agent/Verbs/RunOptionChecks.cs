using System.CommandLine.Parsing;
using System.Globalization;
using FlameEdge.Models;
using FlameEdge.Mqtt;

namespace FlameEdge.Agent.Verbs;

/// <summary>Rejects invalid options of <c>run</c> before anything is read or written.</summary>
internal static class RunOptionChecks
{
    private const int LongestPrefix = 36;

    public static Uri? Broker(ArgumentResult argument)
    {
        var text = argument.Tokens[0].Value;
        if (BrokerAddress.TryParse(text, out var broker))
        {
            return broker;
        }

        argument.AddError(NoAddress(text, BrokerAddress.Form));
        return null;
    }

    /// <summary>Reads one address, or several of a cluster.</summary>
    public static BrokerList? Brokers(ArgumentResult argument)
    {
        var text = argument.Tokens[0].Value;
        if (BrokerList.TryParse(text, out var brokers) && brokers.Fault is null)
        {
            return brokers;
        }

        argument.AddError(brokers is null ? NoAddress(text, BrokerList.Form) : $"--broker {text} {brokers.Fault}");
        return null;
    }

    /// <summary>Reads a number in the format of job files. Commas are rejected, because <c>1,5</c> would otherwise be read as 15.</summary>
    public static Func<ArgumentResult, double> Number(double least, double most) =>
        argument =>
        {
            var text = argument.Tokens[0].Value;
            if (
                !double.TryParse(text, NumberStyles.Float, CultureInfo.InvariantCulture, out var number)
                || !(number >= least && number <= most)
            )
            {
                argument.AddError(
                    string.Create(
                        CultureInfo.InvariantCulture,
                        $"{(argument.Parent as OptionResult)?.Option.Name} is '{text}', but must be a number from {least} to {most}, with a decimal point"
                    )
                );
            }

            return number;
        };

    /// <summary>Rejects a password that was given instead of a password file, without showing it.</summary>
    public static void PasswordFile(OptionResult option)
    {
        if (Text(option) is { } text && Path.GetFileName(text) == text && !File.Exists(text))
        {
            option.AddError($"{option.Option.Name} names no file here: write the password into a file and give its path");
        }
    }

    public static void Port(OptionResult option)
    {
        if (Text(option) is { } text && int.TryParse(text, out var port) && port is < 0 or > ushort.MaxValue)
        {
            option.AddError($"--port {text} is not a port: write a number up to {ushort.MaxValue}, or 0 for a free one");
        }
    }

    public static void Prefix(OptionResult option)
    {
        if (
            Text(option) is { } text
            && (
                text.Length is 0 or > LongestPrefix
                || !text.All(character => char.IsAsciiLetterLower(character) || char.IsAsciiDigit(character) || character == '-')
            )
        )
        {
            option.AddError($"--prefix '{text}' is not one level of a topic: write 1 to {LongestPrefix} of a-z, 0-9 and dashes");
        }
    }

    public static void Runtime(OptionResult option, IReadOnlyList<IEngine> engines)
    {
        if (Text(option) is { } text && engines.All(engine => engine.Name != text))
        {
            option.AddError(
                $"--runtime {text} is not available: this program has {string.Join(", ", engines.Select(engine => engine.Name))}"
            );
        }
    }

    public static void Folder(OptionResult option)
    {
        if (Text(option) is { } text && (string.IsNullOrWhiteSpace(text) || text.Contains('\0', StringComparison.Ordinal)))
        {
            option.AddError("--out names no folder: write its path, or leave the option out");
        }
    }

    private static string NoAddress(string text, string form)
    {
        var login = text.Contains('@', StringComparison.Ordinal)
            ? "; give the user with --user and a file that holds the password with --password-file"
            : string.Empty;
        return $"--broker {BrokerAddress.Shown(text)} is not a broker address: write {form}{login}";
    }

    private static string? Text(OptionResult option) => option.Tokens is [var token, ..] ? token.Value : null;
}
