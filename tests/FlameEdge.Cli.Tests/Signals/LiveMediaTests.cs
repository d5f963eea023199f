using FlameEdge.Cli.Tests.BadInput;
using FlameEdge.Diagnostics;
using FlameEdge.Live.Classifying;
using FlameEdge.Models.Telemetry;
using FlameEdge.Onnx.Predicting;
using FlameEdge.Telemetry.Media;
using FlameEdge.Testing.Samples;

namespace FlameEdge.Cli.Tests.Signals;

/// <summary>The predictors of <c>run</c> on folders, as a monitor uses them on messages.</summary>
[Trait("group", "all")]
public sealed class LiveMediaTests : IDisposable
{
    private readonly MadeSites _sites = new();

    public void Dispose() => _sites.Dispose();

    [Theory]
    [InlineData("images", true)]
    [InlineData("images", false, "--set", "model.kind=cnn")]
    [InlineData("images", false, "--model", "net.onnx")]
    [InlineData("wav", true)]
    [InlineData("wav", false, "--window", "32", "--set", "model.kind=cnn")]
    public async Task A_message_gets_the_answer_that_its_file_gets(string format, bool takesRows, params string[] options)
    {
        var network = _sites.Write("net.onnx", OnnxBytes.Linear([16, 16, 3], [2]));
        var isSound = format == "wav";
        await _sites.RunAsync([
            isSound ? _sites.Recordings("site-1", 40, takesRows ? 1024 : 64) : _sites.Pictures("site-1", 40),
            .. options.Select(option => option == "net.onnx" ? network : option),
        ]);
        var folder = isSound ? _sites.Recordings("new", 6, 2048) : _sites.Pictures("new", 6);

        // This picture has other proportions than the model's.
        _sites.Write(
            "new/ok/wide.png",
            PictureBytes.Grey([.. _sites.Stripes(isWorn: false).Select(static line => (byte[])[.. line, .. line])])
        );
        var lines = (await _sites.PredictAsync(folder)).Output.Split('\n')[1..^1].Select(static line => line.Split(','));
        using var model = Open(format, "ok", "worn");

        foreach (var cells in lines.DistinctBy(static cells => cells[0]))
        {
            var message = FormOf(format).Read(await File.ReadAllBytesAsync(cells[0], TestContext.Current.CancellationToken));
            var (name, confidence) = Assert.NotNull(((IMediaClassifier)model).Classify(message));
            Assert.Equal(isSound ? cells[^1] : cells[1], name);
            Assert.Equal(
                isSound ? confidence : double.Parse(cells[2], System.Globalization.CultureInfo.InvariantCulture),
                confidence,
                0.001
            );
            Assert.Equal(takesRows, model.Classify(message.Rows[0]) is not null);
        }
    }

    [Fact]
    public async Task An_autoencoder_of_good_parts_calls_another_picture_an_anomaly()
    {
        Directory.Delete(Path.Combine(_sites.Pictures("site-1", 200), "worn"), recursive: true);
        await _sites.RunAsync(_sites["site-1"], "--predict", "input");
        using var model = Open("images", "ok");

        var answers = new[] { false, true }.Select(isWorn =>
            ((IMediaClassifier)model).Classify(FormOf("images").Read(PictureBytes.Grey(_sites.Stripes(isWorn))))?.Class
        );

        Assert.Equal(["ok", "anomaly"], answers);
    }

    [Fact]
    public async Task A_model_of_sound_refuses_pictures_and_clips_of_another_rate()
    {
        await _sites.RunAsync(_sites.Recordings("site-1", 10, 1024));
        using var model = Open("wav", "ok", "worn");
        var fast = FormOf("wav").Read(new WavBytes(RateHz: 16_000).Of(_sites.Tone(isWorn: true, 1024)));

        var ofPictures = Assert.Throws<ModelMismatchException>(() => Open("images", "ok", "worn"));
        var ofRate = Assert.Throws<ModelMismatchException>(() => ((IMediaClassifier)model).Classify(fast));

        Assert.Contains("has not learned from pictures", ofPictures.Message, StringComparison.Ordinal);
        Assert.Contains("it has 16000 samples a second, and the model needs 8000", ofRate.Message, StringComparison.Ordinal);
    }

    private static MediaForm FormOf(string format) => new TelemetrySettings { Format = format }.Media!;

    private IWindowClassifier Open(string format, params string[] classes) =>
        LiveClassifier.OpenerWith([])(File.ReadAllBytes(_sites.Model), "predictor.onnx", [.. FormOf(format).Names], classes);
}
