using System.CommandLine.Parsing;
using FlameEdge.Topology;

namespace FlameEdge.Cli.Verbs;

/// <summary>The option <c>--name</c>, whose value becomes a level of topics.</summary>
internal static class NameOption
{
    public static void Check(OptionResult result)
    {
        if (result.Tokens is [var token] && !SafeName.IsSafe(token.Value))
        {
            result.AddError($"--name '{token.Value}' cannot be a topic level: write 1 to {SafeName.MaxLength} of a-z, 0-9 and dashes");
        }
    }
}
