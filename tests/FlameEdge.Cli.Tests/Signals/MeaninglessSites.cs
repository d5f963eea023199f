using FlameEdge.Testing.Samples;

namespace FlameEdge.Cli.Tests.Signals;

/// <summary>Two sites whose classes mean nothing. A model can only recognize the recordings, or the parts in several shots.</summary>
/// <param name="sources">The sources of each class at a site.</param>
/// <param name="shots">The windows, pictures or rows of each source.</param>
internal sealed class MeaninglessSites(MadeSites files, Random random, int sources, int shots)
{
    private static readonly string[] s_sites = ["a", "b"];
    private static readonly string[] s_classes = ["ok", "worn"];

    /// <summary>Writes the files with this ending, and returns the arguments of <c>run</c>.</summary>
    public string[] Of(string format) =>
        format switch
        {
            "wav" => Array.ConvertAll(s_sites, Recordings),
            "png" => Array.ConvertAll(s_sites, Pictures),
            "npz" => Array.ConvertAll(s_sites, Arrays),
            _ => [.. s_sites.SelectMany(Tables), "--label", "state"],
        };

    private IEnumerable<(string Class, int Number)> Sources() =>
        s_classes.SelectMany(_ => Enumerable.Range(0, sources), static (name, number) => (name, number));

    // The shots of all sources take turns, as when the exposure comes first in a file's name.
    private List<(string Class, int Number, byte[] Pixels)> Shots() =>
        [
            .. Sources()
                .Select(source => (source.Class, Levels: Enumerable.Range(0, 64).Select(_ => random.Next(240)).ToArray()))
                .SelectMany(
                    _ => Enumerable.Range(0, shots),
                    (source, shot) =>
                        (source.Class, Shot: shot, Pixels: Array.ConvertAll(source.Levels, level => (byte)(level + random.Next(8))))
                )
                .OrderBy(static one => one.Shot)
                .Select(static (one, number) => (one.Class, number, one.Pixels)),
        ];

    private string Recordings(string site)
    {
        foreach (var (name, number) in Sources())
        {
            var step = 0.1 + (2.5 * random.NextDouble());
            files.Write(
                $"{site}/{name}/{number}.wav",
                new WavBytes().Of(Enumerable.Range(0, 1024 * shots).Select(at => 0.5 * Math.Sin(step * at)))
            );
        }

        return files[site];
    }

    private string Pictures(string site)
    {
        Shots().ForEach(shot => files.Write($"{site}/{shot.Class}/{shot.Number:000}.png", PictureBytes.Grey([.. shot.Pixels.Chunk(8)])));
        return files[site];
    }

    private string Arrays(string site)
    {
        var all = Shots();
        var x = NpzBytes.Array("|u1", [all.Count, 64], all.SelectMany(static shot => shot.Pixels, static (_, level) => (double)level));
        var y = NpzBytes.Array("<i8", [all.Count], all.Select(static shot => shot.Class == "ok" ? 0.0 : 1));
        return files.Write($"{site}.npz", NpzBytes.Of(("x", x), ("y", y)));
    }

    private IEnumerable<string> Tables(string site) =>
        Sources()
            .Select(source =>
            {
                var level = random.Next(1000);
                var rows = Enumerable.Range(0, shots).Select(_ => $"{level + random.Next(5)},{source.Class}");
                return files.Write($"{site}-{source.Class}-{source.Number}.csv", rows.Prepend("level,state"));
            });
}
