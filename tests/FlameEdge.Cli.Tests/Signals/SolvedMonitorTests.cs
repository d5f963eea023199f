using FlameEdge.Cli.Tests.BadInput;
using FlameEdge.Diagnostics;
using FlameEdge.Live.Classifying;
using FlameEdge.Models.Telemetry;
using FlameEdge.Onnx.Predicting;
using FlameEdge.Telemetry.Media;
using FlameEdge.Testing.Samples;

namespace FlameEdge.Cli.Tests.Signals;

/// <summary>The predictors of solved jobs, as a monitor uses them on the pictures of a camera.</summary>
public sealed class SolvedMonitorTests : IDisposable
{
    private static readonly MediaForm s_form = new TelemetrySettings { Format = "images" }.Media!;
    private readonly MadeSites _sites = new();

    public void Dispose() => _sites.Dispose();

    [Theory]
    [InlineData("class", "worn")]
    [InlineData("input", "anomaly")]
    public async Task A_bad_part_gets_its_class_also_after_a_second_user_of_the_model_has_closed_it(string predict, string fault)
    {
        var content = await LearnAsync(predict);
        var open = LiveClassifier.OpenerWith([]);
        using var model = open(content, "parts", [.. s_form.Names], ["ok"]);
        var second = open([.. content], "parts", [.. s_form.Names], ["ok"]);
        second.Dispose();
        second.Dispose();

        Assert.Equal(("ok", fault), (ClassOf(model, Part(isWorn: false)), ClassOf(model, Part(isWorn: true))));
    }

    [Fact]
    public async Task A_network_on_trial_against_a_model_of_textures_is_judged_by_the_pictures_that_it_has_seen()
    {
        using var tried = LiveClassifier.OpenerWith([])(await LearnAsync("class"), "new", [.. s_form.Names], ["ok"]);
        await _sites.RunAsync(_sites["site"]);
        using var current = LiveClassifier.OpenerWith([])(await ModelAsync(), "old", [.. s_form.Names], ["ok"]);
        var good = Part(isWorn: false);
        var stored = new TrialWindow(good.Summary) { IsUsual = true };
        var judge = new TrialJudge(current, tried, ["worn"]);

        var agreeing = judge.Fault([], [], [stored, stored with { Classes = (ClassOf(current, good)!, ClassOf(tried, good)) }]);
        var compared = judge.Compared;
        var differing = judge.Fault([], [], [stored, stored with { Classes = ("ok", "worn") }]);

        Assert.Equal((null, 1), (agreeing, compared));
        Assert.Contains("another class to 1 of the last 1", differing, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_model_that_does_not_fit_beside_another_is_refused_with_the_remedy_until_that_is_closed()
    {
        var classes = await LearnAsync("class", spareBytes: 5_000_000);
        byte[] other = [.. classes, 0x28, 1]; // The field model_version makes it another file.
        var open = LiveClassifier.OpenerWith([], static () => 125_000_000);
        IWindowClassifier Open(byte[] content) => open(content, "parts.onnx", [.. s_form.Names], ["ok"]);

        using (Open(classes))
        using (Open(classes))
        {
            Assert.Equal(
                "parts.onnx needs at least 135 MB beside the models in use, and the agent has 125 MB; "
                    + "raise limits.memoryBytes, or use a smaller network or one of features: texture",
                Assert.Throws<ModelMismatchException>(() => Open(other)).Message
            );
        }

        using var alone = Open(other);
        Assert.Equal("worn", ClassOf(alone, Part(isWorn: true)));
    }

    private static string? ClassOf(IWindowClassifier model, MediaMessage part) => ((IMediaClassifier)model).Classify(part)?.Class;

    private MediaMessage Part(bool isWorn) => s_form.Read(PictureBytes.Grey(_sites.Stripes(isWorn)));

    private Task<byte[]> ModelAsync() => File.ReadAllBytesAsync(_sites.Model, TestContext.Current.CancellationToken);

    private async Task<byte[]> LearnAsync(string predict, int spareBytes = 0)
    {
        _sites.Write("net.onnx", OnnxBytes.Edges(spareBytes));
        _sites.Pictures("site", predict == "input" ? 200 : 40);
        await _sites.RunJobAsync(
            $$"""
            predict: {{predict}}
            datasets: [{ name: site, path: {{(predict == "input" ? "site/ok" : "site")}}, format: images, holdOut: 20% }]
            model: { kind: onnx, path: net.onnx, lastLayer: solved }
            """
        );
        return await ModelAsync();
    }
}
