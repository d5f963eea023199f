using FlameEdge.Models;
using FlameEdge.Testing.Samples;

namespace FlameEdge.Cli.Tests.Floor;

/// <summary>A site's table, pictures and recordings, in which a few rows have a marked name and value.</summary>
/// <param name="Rows">How many rows are marked.</param>
/// <param name="Seed">Draws the other values, and the places of the marked rows.</param>
internal sealed record PlantedData(int Rows, ulong Seed)
{
    public const string Name = "Quendolin";
    public const string Value = "987654.25";

    /// <summary>The value of 'x' in the marked class. A farther one would be left out of the sums as a failed read.</summary>
    public const string NearValue = "290.125";
    public const string Number = "54321";
    private const int OfEachClass = 40;

    public void WriteTo(string folder)
    {
        var random = new PortableRandom(Seed);
        Write(folder, "rows.csv", System.Text.Encoding.UTF8.GetBytes(string.Join('\n', Lines(random))));
        foreach (var (name, level, count) in new[] { ("ok", 60, 8), ("worn", 140, 8), (Name, 240, Rows) })
        {
            for (var file = 0; file < count; file++)
            {
                byte[][] lines = [.. Enumerable.Range(0, 32).Select(_ => Enumerable.Range(0, 64).Select(_ => Noisy(level)).ToArray())];
                Write(folder, $"pictures/{name}/{file}.png", PictureBytes.Grey(lines));
                Write(folder, $"sound/{name}/{file}.wav", new WavBytes().Of(lines[0].Select(static sample => sample / 256.0)));
            }
        }

        Write(folder, $"pictures/{Name}-lost/0.png", [1, 2, 3]);

        byte Noisy(int level) => (byte)(level + random.Below(9));
    }

    private static void Write(string folder, string name, byte[] content)
    {
        var path = Path.Join(folder, name);
        Directory.CreateDirectory(Path.GetDirectoryName(path)!);
        File.WriteAllBytes(path, content);
    }

    // The marked class lies between the two others. The marked category and the only values of 'spare' are in rows of the first class.
    private IEnumerable<string> Lines(PortableRandom random)
    {
        yield return "at,x,y,spare,maker,customer,state,code,leak,wear";
        var first = random.Below(OfEachClass / 2);
        for (var row = 0; row < (2 * OfEachClass) + Rows; row++)
        {
            var isWorn = row >= OfEachClass + Rows ? 1 : 0;
            var isMarked = row >= OfEachClass && isWorn == 0;
            var (spare, maker) = row >= first && row < first + Rows ? (Value, Name) : ("", row % 2 == 0 ? "north" : "south");
            var x = isMarked ? NearValue : $"{(20 * isWorn) + random.Below(9)}";
            var classes = isMarked ? $"{Name},{Number},1,0" : $"{(isWorn == 1 ? "worn" : "ok")},{isWorn},0,{isWorn}";
            yield return $"{DateTime.UnixEpoch.AddHours(row):s},{x},{random.Below(50)},{spare},{maker},{Name} {row},{classes}";
        }
    }
}
