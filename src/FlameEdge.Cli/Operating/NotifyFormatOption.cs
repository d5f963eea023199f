using System.CommandLine;
using FlameEdge.Live.Notifying;

namespace FlameEdge.Cli.Operating;

/// <summary>The option <c>--notify-format</c> of <c>watch</c> and <c>controller</c>.</summary>
internal static class NotifyFormatOption
{
    public static Option<string?> AddTo(Command verb)
    {
        var formats = string.Join(", ", WebhookBody.Formats);
        var option = new Option<string?>("--notify-format")
        {
            Description = $"the webhook's format: {formats}; by default its host decides",
            HelpName = "FORMAT",
        };
        option.Validators.Add(result =>
        {
            if (result.Tokens is [var token] && !WebhookBody.Formats.Contains(token.Value, StringComparer.OrdinalIgnoreCase))
            {
                result.AddError($"--notify-format is unknown: write one of {formats}");
            }
        });
        verb.Add(option);
        return option;
    }
}
