using System.Collections.Concurrent;
using System.Globalization;
using SharpFuzz.Common;

namespace FlameEdge.Fuzzing.Running;

/// <summary>Runs all inputs that were kept once more, and counts their coverage.</summary>
internal static class Replay
{
    /// <summary>Returns the parser's cells of the report. Findings go to the folder "open".</summary>
    public static string Run(Parser parser, ParserFolder folder)
    {
        var inputs = folder.InputsIn("afl/default/queue", "id*").Concat(folder.InputsIn("findings", "*.input"));
        var (edges, reached) = Cover(inputs, new ParserRun(parser, folder, "open").Try);
        var blocks = Instrumentation.BlocksOf(parser);
        var own = reached.Count(block => blocks.ContainsKey(block.Method));
        var all = blocks.Values.Sum();
        return string.Create(
            CultureInfo.InvariantCulture,
            $"{parser.Name} | {folder.Runs:N0} | {edges:N0} | {100.0 * own / all:0} % of {all:N0}"
        );
    }

    private static (int Edges, ICollection<(int Number, string Method)> Blocks) Cover(IEnumerable<byte[]> inputs, Action<byte[]> run)
    {
        var blocks = new ConcurrentDictionary<(int, string), bool>();
        var isTaken = new bool[Instrumentation.Edges.Length];
        var lastMethods = new string[Instrumentation.Edges.Length];
        Trace.OnBranch = (number, method) =>
        {
            // To hash a name at every branch would take longer than the fuzzing.
            if (!ReferenceEquals(lastMethods[number], method))
            {
                lastMethods[number] = method;
                blocks.TryAdd((number, method), true);
            }
        };
        foreach (var input in inputs)
        {
            Instrumentation.Edges.Clear();
            Trace.PrevLocation = 0;
            run(input);
            var edges = Instrumentation.Edges;
            for (var edge = 0; edge < edges.Length; edge++)
            {
                isTaken[edge] |= edges[edge] > 0;
            }
        }

        return (isTaken.Count(static one => one), blocks.Keys);
    }
}
