using FlameEdge.Cli.Tests.Signals;
using SkiaSharp;

namespace FlameEdge.Cli.Tests.Maps;

/// <summary><c>model predict --maps</c>, and the map in C#.</summary>
public sealed class PredictedMapTests : IDisposable
{
    private readonly MadeSites _sites = new();
    private readonly MadeParts _parts;

    public PredictedMapTests() => _parts = new(_sites);

    public void Dispose() => _sites.Dispose();

    [Theory]
    [InlineData(64, 32, 256, 128)]
    [InlineData(300, 400, 300, 400)]
    [InlineData(1600, 128, 800, 64)]
    public async Task A_map_has_the_shape_of_its_picture_and_marks_only_the_flaw(int width, int height, int drawnWidth, int drawnHeight)
    {
        await _parts.LearnAsync(40);

        await _sites.PredictAsync(_parts.Write("new.png", flaw: 40, width, height), "--maps", _sites["maps"]);

        using var map = SKBitmap.Decode(_sites["maps/new.map.png"]);
        Assert.Equal((drawnWidth, drawnHeight), (map.Width, map.Height));
        Assert.Equal(SKColors.Red, map.GetPixel(0, 0));
        SKColor CellAt(int row, int column) => map.GetPixel(((2 * column) + 1) * map.Width / 8, ((2 * row) + 1) * map.Height / 8);
        Assert.True(CellAt(1, 2).Red > CellAt(1, 2).Green + 50);
        Assert.All([CellAt(1, 0), CellAt(3, 2), CellAt(3, 0)], static cell => Assert.Equal(cell.Red, cell.Blue));
    }

    [Fact]
    public async Task All_pictures_share_one_scale_and_alike_names_keep_their_own_maps()
    {
        await _parts.LearnAsync(40);
        _parts.Write("new/a b.png");
        _parts.Write("new/a-b.png", flaw: 8);
        _parts.Write("new/a/b.png", flaw: 40);
        _parts.Write($"new/{new string('x', 250)}.png");

        await _sites.PredictAsync(_sites["new"], "--maps", _sites["new/maps"]);
        var again = await _sites.PredictAsync(_sites["new"], "--maps", _sites["new/maps"]);

        Assert.Contains("4 maps in", again.Error, StringComparison.Ordinal);
        Assert.Equal(4, Directory.GetFiles(_sites["new/maps"], "*.png").Length);
        var (strong, good, weak) = (FlawIn("a-b"), FlawIn("a-b~2"), FlawIn("a-b~3"));
        Assert.Equal(good.Red, good.Blue);
        Assert.True(weak.Red > weak.Blue && strong.Blue > strong.Red, $"{weak} {strong}");

        SKColor FlawIn(string name)
        {
            using var map = SKBitmap.Decode(_sites[$"new/maps/{name}.map.png"]);
            return map.GetPixel(5 * map.Width / 8, 3 * map.Height / 8);
        }
    }

    [Fact]
    public async Task No_picture_is_overwritten_and_no_folder_of_pictures_is_marked()
    {
        await _parts.LearnAsync(10);
        await _sites.PredictAsync(_sites["good"], "--maps", _sites["maps"]);

        (await PredictAsync("good", "good")).IsRefusal(ExitCode.BadState, "has other files");
        (await PredictAsync("good", "tiny.onnx")).IsRefusal(ExitCode.BadState, "writable folder");
        (await PredictAsync("maps", "maps")).IsRefusal(ExitCode.BadData, "holds maps");

        Assert.Equal(10, Directory.GetFileSystemEntries(_sites["good"]).Length);
    }

    [Fact]
    public async Task A_model_without_a_limit_or_a_map_is_refused_before_a_folder_is_made()
    {
        await _parts.LearnAsync(10, holdOut: "");
        (await PredictAsync("good", "maps")).IsRefusal(ExitCode.BadData, "no limit", "holdOut");

        await _sites.RunJobAsync(
            "predict: input\ndatasets: [{ name: a, path: good, format: images, size: [4, 4], holdOut: 20% }]\n"
                + "model: { kind: mlp, hidden: [2] }\nrounds: { count: 1 }"
        );
        (await PredictAsync("good", "maps")).IsRefusal(ExitCode.BadData, "no map", "lastLayer");

        Assert.False(Directory.Exists(_sites["maps"]));
        using var model = FlameEdgeModel.Open(_sites.Model);
        Assert.Null(model.PredictSample(new float[16]).Map);
    }

    [Fact]
    public async Task A_program_gets_the_map_of_a_file_and_of_pixels()
    {
        await _parts.LearnAsync(40);
        using var model = FlameEdgeModel.Open(_sites.Model);
        var token = TestContext.Current.CancellationToken;

        var ofFile = await model.PredictAsync(_parts.Write("new.png", flaw: 40), token).SingleAsync(token);
        var ofPixels = model.PredictSample([
            .. Enumerable.Range(0, 32 * 32).Select(static at => at / 256 == 1 && at % 32 / 8 == 2 ? 144f : 104),
        ]);

        Assert.All([ofFile, ofPixels], static found =>
        {
            Assert.NotNull(found.Map);
            Assert.Equal([4, 4, 4, 4], found.Map.Select(static row => row.Count));
            Assert.Equal(found.Values["error"], found.Map[1][2]);
            Assert.True(found.IsUnusual);
        });
    }

    private Task<Outcome> PredictAsync(string rows, string maps) =>
        Outcome.OfAsync("model", "predict", _sites.Model, _sites[rows], "--maps", _sites[maps]);
}
