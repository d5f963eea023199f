using System.Diagnostics;
using FlameEdge.Fuzzing.Inputs;
using SharpFuzz;

namespace FlameEdge.Fuzzing.Running;

/// <summary>Gives inputs to a parser, and writes its findings to a folder.</summary>
internal sealed class ParserRun(Parser parser, ParserFolder folder, string findings)
{
    // One byte can be a row, a node or a message of its own, each with its objects.
    private const long BytesPerByte = 2048;

    // AFL++ cannot check this limit, because its time for an input can include the start of a new process.
    private static readonly TimeSpan s_longest = TimeSpan.FromSeconds(5);

    private readonly byte[][] _seeds = folder.Seeds;
    private readonly string[] _words = folder.Words;
    private readonly Findings _findings = new(folder[findings]);

    /// <summary>Runs until AFL++ ends. After a hang or a crash of the process, SharpFuzz starts another.</summary>
    public void ServeAfl()
    {
        // The first run compiles the parser, which must not count as the time of an input.
        parser.Read([.. _seeds[0]]);
        Fuzzer.OutOfProcess.Run(stream =>
        {
            using var input = new MemoryStream();
            stream.CopyTo(input);
            Try(input.ToArray());
        });
    }

    /// <summary>The bytes that the parser gets for an input.</summary>
    public byte[] ContentOf(byte[] input) =>
        input is [> 0 and var seed, .. var edits] && parser.Editor is { } editor
            ? editor(_seeds[(seed - 1) % _seeds.Length], Edit.AllIn(edits), _words)
            : input[Math.Min(1, input.Length)..];

    public void Try(byte[] input)
    {
        var content = ContentOf(input);
        var most = parser.SpareBytes + (BytesPerByte * content.Length);
        try
        {
            // Code is compiled once, and pools and tables fill once, so only a second excess counts.
            var cost = CostOf(content);
            if (cost.Bytes > most || cost.Time > s_longest)
            {
                cost = CostOf(content);
            }

            if (cost.Bytes > most)
            {
                _findings.Add("too much memory", $"{cost.Bytes} bytes for an input of {content.Length}", input, content);
            }

            if (cost.Time > s_longest)
            {
                _findings.Add("too slow", $"{cost.Time.TotalSeconds:F1} s for an input of {content.Length}", input, content);
            }
        }
        catch (Exception error)
        {
            _findings.Add($"{error.GetType().Name} in {PlaceOf(error)}", error.ToString(), input, content);
        }
    }

    private static string PlaceOf(Exception error) =>
        new StackTrace(error)
            .GetFrames()
            .Select(static frame => frame.GetMethod())
            .Where(static method => method?.DeclaringType?.Namespace?.StartsWith("FlameEdge", StringComparison.Ordinal) == true)
            .Select(static method => $"{method!.DeclaringType!.Name}.{method.Name}")
            .FirstOrDefault("a library");

    private (long Bytes, TimeSpan Time) CostOf(byte[] content)
    {
        var start = Stopwatch.GetTimestamp();
        var before = GC.GetTotalAllocatedBytes();
        try
        {
            parser.Read([.. content]);
        }
        catch (Exception error) when (parser.Refusals.Contains(error.GetType()) && error.InnerException is not OutOfMemoryException)
        {
            // The parser has rejected the input in the way that it documents.
        }

        return (GC.GetTotalAllocatedBytes() - before, Stopwatch.GetElapsedTime(start));
    }
}
