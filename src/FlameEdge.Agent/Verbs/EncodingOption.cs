using System.CommandLine;
using FlameEdge.Files;

namespace FlameEdge.Agent.Verbs;

/// <summary>The option <c>--encoding</c> of the verbs that read tables. Several of them give one value.</summary>
internal static class EncodingOption
{
    public static Option<string?> Create()
    {
        var option = new Option<string?>("--encoding")
        {
            Description = "code page of the tables, such as windows-1252, or of some: b.csv=windows-1252; by default UTF-8",
            HelpName = "[FILE=]NAME",
            Arity = ArgumentArity.OneOrMore,
            CustomParser = static result => string.Join(',', result.Tokens.Select(static token => token.Value)),
        };
        option.Validators.Add(static result =>
        {
            if (result.Tokens.FirstOrDefault(static token => !FileEncodings.AreValid(token.Value)) is { } wrong)
            {
                result.AddError($"--encoding {wrong.Value}: there is no such encoding; give {FileEncodings.Wanted}");
            }
        });
        return option;
    }
}
