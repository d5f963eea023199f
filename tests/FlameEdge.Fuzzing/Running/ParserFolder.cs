using System.Globalization;
using FlameEdge.Fuzzing.Inputs;

namespace FlameEdge.Fuzzing.Running;

/// <summary>The files of one parser. The first byte of an input is 0 before plain content, or names the seed that edits change.</summary>
internal sealed class ParserFolder
{
    private readonly string _path;

    public ParserFolder(string path)
    {
        _path = Path.GetFullPath(path);
        Scratch.Folder = Directory.CreateDirectory(this["scratch"]).FullName;
    }

    public string[] Words => File.ReadAllLines(this["words"]);

    public byte[][] Seeds => [.. InputsIn("seeds", "*.seed").Select(static input => input[1..])];

    /// <summary>How many inputs AFL++ has tried.</summary>
    public long Runs =>
        long.Parse(
            File.ReadLines(this["afl/default/fuzzer_stats"])
                .First(static line => line.StartsWith("execs_done", StringComparison.Ordinal))
                .Split(':')[1],
            CultureInfo.InvariantCulture
        );

    public string this[string name] => Path.Combine(_path, name);

    /// <summary>Writes the seeds and the dictionary. The current folder must be the repository.</summary>
    public void Fill(Parser parser)
    {
        Directory.CreateDirectory(this["seeds"]);
        foreach (var (number, seed) in parser.Seeds().Index())
        {
            // This throws for a seed that is rejected, which would leave the code behind that check without inputs.
            parser.Read([.. seed]);
            var name = this[string.Create(CultureInfo.InvariantCulture, $"seeds/{number:000}")];
            File.WriteAllBytes($"{name}.seed", [0, .. seed]);
            if (parser.Editor is not null)
            {
                File.WriteAllBytes($"{name}.edit", [(byte)(number + 1), .. new byte[Edit.Bytes]]);
            }
        }

        File.WriteAllLines(this["words"], Instrumentation.WordsOf(parser).Append("a"));
        File.WriteAllLines(this["dictionary"], Words.Union(OddValues.Texts, StringComparer.Ordinal).Select(Quoted));
    }

    public IEnumerable<byte[]> InputsIn(string folder, string pattern) =>
        Directory.Exists(this[folder])
            ? Directory.GetFiles(this[folder], pattern).Order(StringComparer.Ordinal).Select(File.ReadAllBytes)
            : [];

    private static string Quoted(string word) => $"\"{string.Concat(Parts.Bytes(word).Select(static one => $"\\x{one:x2}"))}\"";
}
