using FlameEdge.Cli.Tests.Signals;
using FlameEdge.Models;
using FlameEdge.Testing.Samples;

namespace FlameEdge.Cli.Tests.Maps;

/// <summary>Grey parts for <see cref="TinyNetwork"/>. A flaw brightens the cell in row 1 and column 2.</summary>
internal sealed class MadeParts(MadeSites sites)
{
    public const string Model = "model: { kind: onnx, path: tiny.onnx, lastLayer: solved }";

    private readonly PortableRandom _random = new(5);

    public string Write(string name, int flaw = 0, int width = 64, int height = 32, int light = 0)
    {
        byte[][] lines = [.. Enumerable.Range(0, height).Select(y => Enumerable.Range(0, width).Select(x => LevelAt(x, y)).ToArray())];
        return sites.Write(name, PictureBytes.Grey(lines));

        byte LevelAt(int x, int y) => (byte)(100 + light + _random.Below(8) + (4 * y / height == 1 && 4 * x / width == 2 ? flaw : 0));
    }

    public void WriteGood(string folder, int count)
    {
        sites.Write("tiny.onnx", TinyNetwork.Content());
        for (var number = 0; number < count; number++)
        {
            Write($"{folder}/{number:000}.png", light: (number % 7) - 3);
        }
    }

    public Task<Outcome> LearnAsync(int count, string holdOut = ", holdOut: 20%")
    {
        WriteGood("good", count);
        return sites.RunJobAsync($"predict: input\ndatasets: [{{ name: a, path: good, format: images{holdOut} }}]\n{Model}");
    }
}
