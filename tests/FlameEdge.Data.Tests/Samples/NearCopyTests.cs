using FlameEdge.Models.Loading;
using FlameEdge.Testing;
using FlameEdge.Testing.Samples;

namespace FlameEdge.Tests.Data.Samples;

public sealed class NearCopyTests : IDisposable
{
    private readonly SampleFolder _site = new("images");
    private readonly Random _random = new(84);

    public void Dispose() => _site.Dispose();

    [Theory]
    [InlineData(10, 5, 10)]
    [InlineData(2, 25, 10)]
    [InlineData(50, 1, 0)]
    [InlineData(1, 50, 0)]
    public void Further_shots_of_a_part_are_copies_but_a_line_of_equal_parts_has_none(int parts, int shots, int copies)
    {
        foreach (var part in Enumerable.Range(0, parts))
        {
            var levels = Enumerable.Range(0, 256).Select(_ => _random.Next(200)).ToArray();
            foreach (var shot in Enumerable.Range(0, shots))
            {
                var exposure = 1 - (0.1 * (shot % 2));
                var pixels = levels.Select(level => (byte)((exposure * level) + _random.Next(8)));
                _site.Write($"ok/{shot:00}-{part:00}.png", PictureBytes.Grey([.. pixels.Chunk(16)]));
            }
        }

        var scored = new DatasetLoader().Survey(ReferenceSpecs.Dataset(_site.Source) with { HoldOut = 0.2 }).Concerns?.Scored;

        Assert.Equal((10, copies), (scored?.Compared, scored?.Copies));
    }
}
