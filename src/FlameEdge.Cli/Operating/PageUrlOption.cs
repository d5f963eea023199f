using System.CommandLine;
using FlameEdge.Agent.Configuration;
using FlameEdge.Diagnostics;
using FlameEdge.Live.Notifying;

namespace FlameEdge.Cli.Operating;

/// <summary>The option <c>--page-url</c> of <c>watch</c>, <c>view</c> and <c>controller</c>. No message quotes its secrets.</summary>
internal sealed class PageUrlOption
{
    public const string Name = "--page-url";

    private readonly Option<string?> _option = new(Name) { HelpName = "URL" };

    /// <summary>Adds the option to a verb.</summary>
    public PageUrlOption(
        Command verb,
        string description = "address at which people open the dashboard, for a link in each notification; or off"
    )
    {
        _option.Description = description;
        verb.Add(_option);
    }

    /// <summary>Returns the address without its secrets, or <see cref="NotifyKey.Off"/>; null if the option is missing.</summary>
    /// <exception cref="TopologyException">The value is not an address.</exception>
    public string? Read(ParseResult parsed)
    {
        var text = parsed.GetValue(_option);
        if (text is null or NotifyKey.Off)
        {
            return text;
        }

        if (!PageLink.TryParse(text, out var page, out var hadSecret))
        {
            throw new TopologyException($"{Name} needs {PageLink.Wanted}, or {NotifyKey.Off}");
        }

        if (hadSecret)
        {
            parsed.InvocationConfiguration.Error.WriteLine(
                $"{Name}: the key or login in this address is neither stored nor sent. Links use {page}"
            );
        }

        return page;
    }
}
