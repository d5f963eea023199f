using System.CommandLine;
using FlameEdge.Files;

namespace FlameEdge.Agent.Verbs;

/// <summary>The option <c>--encoding</c> of the verbs that read tables.</summary>
internal static class EncodingOption
{
    public static Option<string?> Create()
    {
        var option = new Option<string?>("--encoding")
        {
            Description = "code page of the tables, such as windows-1252; by default UTF-8",
            HelpName = "NAME",
        };
        option.Validators.Add(static result =>
        {
            if (result.Tokens is [{ Value: var name }] && TextFile.EncodingOf(name) is null)
            {
                result.AddError($"--encoding {name}: there is no such encoding; give {TextFile.WantedEncoding}");
            }
        });
        return option;
    }
}
