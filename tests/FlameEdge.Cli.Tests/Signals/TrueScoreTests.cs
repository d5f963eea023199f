using System.Text.Json.Nodes;
using CsCheck;
using FlameEdge.Cli.Tests.BadInput;
using FlameEdge.Testing;
using FlameEdge.Testing.Samples;

namespace FlameEdge.Cli.Tests.Signals;

/// <summary>A printed score is about data that the model has not seen, or a doubt says why it may not be.</summary>
[Trait("group", "all")]
public sealed class TrueScoreTests : IDisposable
{
    private readonly MadeSites _sites = new();

    public void Dispose() => _sites.Dispose();

    /// <summary>Each source is drawn at random, and has its label by chance. Its rows or shots are alike.</summary>
    [Theory]
    [InlineData("wav")]
    [InlineData("png")]
    [InlineData("npz")]
    [InlineData("csv")]
    public Task Labels_that_mean_nothing_give_no_high_score_without_a_doubt(string format) =>
        Gen.Select(Gen.Int, Gen.Int[1, 4], Gen.Int[5, 20])
            .Seeded()
            .SampleAsync(
                async (seed, sources, shots) =>
                {
                    using var sites = new MadeSites();
                    var drawn = new MeaninglessSites(sites, new(seed), sources, shots);

                    await sites.RunAsync([.. drawn.Of(format), .. format == "npz" ? [] : new[] { "--set", "model.trees=20" }]);

                    var isDoubted = sites.Doubts.Any(static doubt =>
                        doubt.Contains(" files", StringComparison.Ordinal) || doubt.Contains("near copy", StringComparison.Ordinal)
                    );
                    Assert.True(
                        isDoubted || (double?)sites.LastRound["accuracy"] < 0.8,
                        $"{sites.LastRound["accuracy"]}: {string.Join("; ", sites.Doubts)}"
                    );
                },
                iter: 4,
                threads: 1
            );

    [Fact]
    public async Task One_class_is_refused_with_the_way_that_works_and_a_job_that_lists_more_has_a_doubt()
    {
        foreach (var number in Enumerable.Range(0, 40))
        {
            _sites.Write($"site/ok/{number}.png", PictureBytes.Grey(_sites.Stripes(isWorn: false)));
        }

        var refused = await Outcome.OfAsync("run", _sites["site"], "--out", _sites.Out, "--simulate");
        await _sites.RunAsync(_sites["site"], "--predict", "input");
        var worn = await _sites.PredictAsync(_sites.Write("worn.png", PictureBytes.Grey(_sites.Stripes(isWorn: true))));
        await _sites.RunJobAsync(
            "datasets: [{ name: a, path: site, format: images, classes: [ok, worn], holdOut: 20% }]\n"
                + "model: { kind: cnn }\nrounds: { count: 1 }"
        );

        Assert.Equal(ExitCode.BadData, refused.Code);
        Assert.Matches("only one class, 'ok'.* add --predict input", refused.Error);
        Assert.EndsWith(",yes\n", worn.Output, StringComparison.Ordinal);
        Assert.Contains(_sites.Doubts, static doubt => doubt.Contains("only one class, 'ok'", StringComparison.Ordinal));
    }

    [Fact]
    public async Task A_level_too_many_is_skipped()
    {
        _sites.Pictures("a/images", 20);
        _sites.Pictures("b/images", 20);

        var run = await _sites.RunAsync(_sites["a"], _sites["b"], "--set", "model.trees=5");

        using var model = FlameEdgeModel.Open(_sites.Model);
        Assert.Equal(["ok", "worn"], model.Classes);
        Assert.Contains("All sites have only the folder images", run.Output, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("site/ok/1.flac", "site", "ffmpeg -i NAME.flac NAME.wav")]
    [InlineData("site/ok/1.webp", "site", "mogrify -format png *.webp")]
    [InlineData("x.npy", "x.npy", "numpy.savez")]
    public async Task An_ending_that_is_not_read_is_named_with_how_to_convert_it(string file, string named, string remedy)
    {
        _sites.Write(file, [1]);

        var run = await Outcome.OfAsync("run", _sites[named], "--out", _sites.Out, "--simulate");

        Assert.Equal(ExitCode.BadData, run.Code);
        Assert.Contains(remedy, run.Error, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_site_whose_labels_are_swapped_is_named()
    {
        string[] sites = [_sites.Pictures("a", 120), _sites.Pictures("b", 120), _sites.Pictures("c", 60)];
        Directory.Move(_sites["c/ok"], _sites["c/good"]);
        Directory.Move(_sites["c/worn"], _sites["c/ok"]);
        Directory.Move(_sites["c/good"], _sites["c/worn"]);

        await _sites.RunAsync([.. sites, "--set", "model.trees=5"]);

        var scores = _sites.LastRound["sites"]?.AsObject() ?? [];
        Assert.Equal([("a", 24), ("b", 24), ("c", 12)], scores.Select(static site => (site.Key, RowsOf(site.Value))));
        Assert.Contains(_sites.Doubts, static doubt =>
            doubt.Contains("far below that of the other sites at 'c' (", StringComparison.Ordinal)
        );

        static int RowsOf(JsonNode? score) => (int?)score?["rows"] ?? 0;
    }
}
