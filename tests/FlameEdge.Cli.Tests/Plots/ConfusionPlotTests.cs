using FlameEdge.Cli.Plots;
using FlameEdge.Rounds;
using SkiaSharp;

namespace FlameEdge.Cli.Tests.Plots;

public sealed class ConfusionPlotTests : IDisposable
{
    private readonly string _path = Path.Combine(Path.GetTempPath(), $"flameedge-plot-{Guid.NewGuid():N}.png");

    public void Dispose() => File.Delete(_path);

    [Fact]
    public void Cells_are_darker_the_more_of_a_class_they_hold_and_the_first_class_stands_on_top()
    {
        // All rows of the first class are taken for the second, and the other way round.
        ConfusionPlot.Write(_path, "t", ConfusionMatrix.Of([0, 9, 9, 0], ["healthy", "worn"]));

        using var picture = SKBitmap.Decode(_path);
        Assert.Equal((LearningCurvePlot.Width, LearningCurvePlot.Height), (picture.Width, picture.Height));
        float[] brightness =
        [
            Brightness(picture, 0.25, 0.2),
            Brightness(picture, 0.75, 0.2),
            Brightness(picture, 0.25, 0.7),
            Brightness(picture, 0.75, 0.7),
        ];
        Assert.True(brightness[1] < 60 && brightness[2] < 60, $"full cells are pale: {string.Join(' ', brightness)}");
        Assert.True(brightness[0] > 90 && brightness[3] > 90, $"empty cells are dark: {string.Join(' ', brightness)}");
    }

    [Theory]
    [InlineData(1)]
    [InlineData(40)]
    [InlineData(ConfusionMatrix.LargestTable)]
    public void Any_number_of_classes_can_be_drawn(int classes)
    {
        ConfusionPlot.Write(_path, "t", ConfusionMatrix.Of(new long[classes * classes]));

        Assert.True(new FileInfo(_path).Length > 1000);
    }

    // Beside the figure in the middle of a cell.
    private static float Brightness(SKBitmap picture, double x, double y)
    {
        picture.GetPixel((int)(80 + (x * 860)), (int)(50 + (y * 500))).ToHsv(out _, out _, out var value);
        return value;
    }
}
