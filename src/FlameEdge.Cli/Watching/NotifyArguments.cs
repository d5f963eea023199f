using System.CommandLine;
using FlameEdge.Agent.Configuration;
using FlameEdge.Cli.Operating;
using FlameEdge.Diagnostics;
using FlameEdge.JobFile.Reading;
using FlameEdge.Live.Notifying;
using FlameEdge.Topology;

namespace FlameEdge.Cli.Watching;

/// <summary>The options of <c>watch</c> about notifications. No error message quotes an address, which is a secret.</summary>
internal sealed class NotifyArguments
{
    public static readonly string[] Names =
    [
        "--notify",
        "--notify-file",
        "--notify-format",
        "--notify-questions",
        "--notify-repeat",
        PageUrlOption.Name,
        "--heartbeat-file",
    ];

    private readonly Option<string?> _address = new("--notify")
    {
        Description = "send alarms to this webhook, such as a topic of ntfy",
        HelpName = "URL",
    };

    private readonly Option<string?> _file = new("--notify-file")
    {
        Description = "file with the address of the webhook; it keeps this secret out of the list of processes",
        HelpName = "FILE",
    };

    private readonly Option<bool> _questions = new("--notify-questions") { Description = "also send questions to the webhook" };
    private readonly Option<string?> _repeat = new("--notify-repeat")
    {
        Description = "send a major alarm again after this time, such as 30m, until a person acknowledges it; or off",
        HelpName = "TIME",
    };

    private readonly Option<string?> _heartbeat = new("--heartbeat-file")
    {
        Description = "file with an address that the agent calls every minute while it watches",
        HelpName = "FILE",
    };

    private readonly Option<string?> _format;
    private readonly PageUrlOption _page;

    /// <summary>Adds the options to a verb.</summary>
    public NotifyArguments(Command verb)
    {
        verb.Add(_address);
        verb.Add(_file);
        _format = NotifyFormatOption.AddTo(verb);
        verb.Add(_questions);
        verb.Add(_repeat);
        _page = new(verb);
        verb.Add(_heartbeat);
    }

    /// <exception cref="TopologyException">An option is wrong, or a file has no address.</exception>
    public NotifyRequest Read(ParseResult parsed)
    {
        if (parsed.GetValue(_address) is not null && parsed.GetValue(_file) is not null)
        {
            throw new TopologyException("--notify and --notify-file both name the webhook; remove one of them");
        }

        if (
            parsed.GetValue(_repeat) is { } repeat and not NotifyKey.Off
            && !(Durations.TryParse(repeat, out var time) && NotifyKey.IsRepeatTime(time))
        )
        {
            throw new TopologyException($"--notify-repeat needs {NotifyKey.RepeatTimes}");
        }

        var file = ReadFile(parsed, _file);
        return new()
        {
            Address = parsed.GetValue(_address) is { } text ? AddressOf(text) : file?.Address,
            File = file?.Path,
            Format = parsed.GetValue(_format),
            SendsQuestions = parsed.GetResult(_questions) is { Implicit: false } ? parsed.GetValue(_questions) : null,
            RepeatAfter = parsed.GetValue(_repeat),
            PageUrl = _page.Read(parsed),
            HeartbeatFile = ReadFile(parsed, _heartbeat)?.Path,
        };
    }

    private static Uri AddressOf(string text)
    {
        if (!WebhookAddress.TryParse(text, out var address))
        {
            throw new TopologyException(
                "--notify needs an address that begins with https:// or http://, such as a topic of ntfy with a long random name"
            );
        }

        ProcessList.Hide(text);
        return address;
    }

    private static (string Path, Uri Address)? ReadFile(ParseResult parsed, Option<string?> option)
    {
        if (parsed.GetValue(option) is not { } given)
        {
            return null;
        }

        if (given.Length == 0 || WebhookSettings.IsAddress(given))
        {
            throw new TopologyException($"{option.Name} needs a path; write the address into a file, and name that file");
        }

        var path = Path.GetFullPath(HomeFolder.Resolve(given));
        return WebhookAddress.TryRead(path, out var address, out var fault)
            ? (path, address)
            : throw new TopologyException($"{option.Name}: {fault}");
    }
}
