using FlameEdge.Fuzzing.Inputs;
using FlameEdge.Fuzzing.Targets;
using FlameEdge.Testing;

namespace FlameEdge.Fuzzing.Running;

/// <summary>Gives each parser its seeds. A change of the product can outdate a seed, and the fuzzer would stop there.</summary>
internal static class SeedCheck
{
    /// <summary>Prints a line for each parser. Returns the exit code. The current folder must be the repository.</summary>
    public static int Run()
    {
        var code = 0;
        foreach (var parser in AllTargets.Names.SelectMany(AllTargets.Of))
        {
            using var folder = new TemporaryFolder();
            Scratch.Folder = folder.Path;
            if (Record.Exception(() => Assert.All(parser.Seeds(), seed => parser.Read([.. seed]))) is { } error)
            {
                Console.Error.WriteLine($"{parser.Name}: {error}");
                code = 1;
            }
            else
            {
                Console.WriteLine($"{parser.Name} accepts its seeds");
            }
        }

        return code;
    }
}
