using System.Globalization;
using FlameEdge.Cli.Tests.BadInput;
using FlameEdge.Testing.Samples;

namespace FlameEdge.Cli.Tests.Signals;

/// <summary>Learning from good parts alone, in the forms of folders that people have.</summary>
[Trait("group", "all")]
public sealed class GoodPartsTests : IDisposable
{
    private readonly MadeSites _sites = new();

    public void Dispose() => _sites.Dispose();

    [Theory]
    [InlineData("train/good", "test/good", "test/crack")]
    [InlineData("train/gut", "val/gut", "test/riss")]
    [InlineData("Train", "Test/0_OK", "Test/not_ok")]
    [InlineData("gut/train", "gut/test", "riss/test")]
    [InlineData("nut/train/good", "nut/test/good", "nut/test/crack")]
    public async Task Defects_and_masks_change_neither_model_nor_limit_and_the_run_counts_them(string learned, string good, string bad)
    {
        Write(learned, good, bad);
        await LearnAsync($"site/{learned}");
        var alone = _sites.LastRound;

        var run = await LearnAsync("site");

        Assert.Equal((int?)alone["evaluationRows"], (int?)_sites.LastRound["evaluationRows"]);
        Assert.Equal((double?)alone["numbers"]![0]!["limit"], (double?)_sites.LastRound["numbers"]![0]!["limit"]);
        Assert.Contains("finds 3 of 3 defects, and marks 0 of 1 good parts", run.Output, StringComparison.Ordinal);
        Assert.Contains("are left out: 2,", run.Output, StringComparison.Ordinal);
        Assert.DoesNotContain(_sites.Doubts, static doubt => doubt.Contains("no better", StringComparison.Ordinal));
    }

    [Fact]
    public async Task A_prediction_counts_by_subfolder_and_gives_the_error_that_the_run_has_scored()
    {
        Write("train/good", "test/good", "test/crack");
        await LearnAsync("site");

        var test = await _sites.PredictAsync(_sites["site/test"]);
        var all = await _sites.PredictAsync(_sites["site"]);

        Assert.All([test.Error, all.Error], static text => Assert.Matches(@"crack 3 of 3, good 0 of 1\s+The model finds 3 of 3", text));
        var held = all.Output.Split('\n')[^5..^1].Average(static line => double.Parse(line.Split(',')[1], CultureInfo.InvariantCulture));
        Assert.Equal((double)_sites.LastRound["numbers"]![0]!["mae"]!, held, 0.01);
    }

    [Theory]
    [InlineData("good", "crack")]
    [InlineData("nut/0_OK", "nut/bent")]
    [InlineData("train/good", "train/crack")]
    public async Task Defects_beside_the_good_parts_are_counted_and_not_learned(string good, string bad)
    {
        WriteFolder(good, 20, isWorn: false);
        WriteFolder(bad, 5, isWorn: true);

        var run = await LearnAsync("site");

        Assert.Equal(4, (int?)_sites.LastRound["evaluationRows"]);
        Assert.Contains("as usual too, add --all-folders", run.Output, StringComparison.Ordinal);
        Assert.Contains("finds 5 of 5 defects", run.Output, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_run_resumes_after_the_folder_of_its_good_parts_was_renamed()
    {
        _sites.Write("site/train/ok/1.wav", new WavBytes().Of(_sites.Tone(isWorn: false, 20 * 1024)));
        await _sites.RunAsync(_sites["site"], "--predict", "input", "--set", "rounds.count=1");
        Directory.Move(_sites["site"], _sites["renamed"]);

        await _sites.RunAsync(_sites["renamed"], "--predict", "input", "--set", "rounds.count=2", "--resume");

        Assert.Equal(2, (int?)_sites.LastRound["round"]);
    }

    [Fact]
    public async Task A_run_of_all_folders_resumes_with_them_also_without_the_option()
    {
        _sites.Pictures("site", 20);
        string[] words = [_sites["site"], "--predict", "input", "--set", "rounds.count=1"];
        await _sites.RunAsync([.. words, "--all-folders"]);
        var saved = _sites.SavedJob;

        var resumed = await _sites.RunAsync([.. words, "--resume"]);

        Assert.Contains("devices: [site]", saved, StringComparison.Ordinal);
        Assert.Equal(saved, _sites.SavedJob);
        Assert.DoesNotContain("is learned", resumed.Output, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("left", "right", true)]
    [InlineData("ok_front", "ok_back", false)]
    public async Task Subfolders_whose_names_show_no_defects_are_all_learned(string first, string second, bool isDoubted)
    {
        WriteFolder(first, 10, isWorn: false);
        WriteFolder(second, 10, isWorn: false);

        var run = await LearnAsync("site");

        Assert.Contains("devices: [site]", _sites.SavedJob, StringComparison.Ordinal);
        Assert.Equal(isDoubted, run.Output.Contains("All subfolders are learned as usual", StringComparison.Ordinal));
    }

    [Theory]
    [InlineData("features: texture, ")]
    [InlineData("")]
    public async Task A_job_file_leaves_defects_and_masks_out(string key)
    {
        Write("train/good", "test/good", "test/crack");

        var run = await _sites.RunJobAsync(
            $"predict: input\ndatasets: [{{ name: a, path: site, format: images, {key}standardize: pooled, holdOut: 20% }}]\n"
                + "model: { kind: mlp, hidden: [4] }\nrounds: { count: 1 }"
        );

        Assert.Equal(1, (int?)_sites.LastRound["evaluationRows"]);
        Assert.Matches("5 files are in no class .* are left out", run.Output + run.Error);
    }

    [Theory]
    [InlineData("a")]
    [InlineData("a", "b")]
    public async Task Recordings_are_counted_as_files_also_after_a_resume(params string[] sites)
    {
        foreach (var site in sites)
        {
            _sites.Write($"{site}/train/ok/1.wav", new WavBytes().Of(_sites.Tone(isWorn: false, 20 * 1024)));
        }

        _sites.Write("a/test/worn/1.wav", new WavBytes().Of(_sites.Tone(isWorn: true, 3 * 1024)));
        string[] words = [.. sites.Select(site => _sites[site]), "--predict", "input", "--set", "rounds.count=1"];
        await _sites.RunAsync(words);

        Assert.Contains("finds 1 of 1 defects", (await _sites.RunAsync([.. words, "--resume"])).Output, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Tables_in_a_folder_for_each_class_are_refused_with_a_way_on()
    {
        _sites.Write("site/ok/1.csv", ["x,y", "1,2"]);

        (await Outcome.OfAsync("run", _sites["site"], "--window", "8")).IsRefusal(ExitCode.BadJob, "a column with its class");
    }

    [Theory]
    [InlineData(10)]
    [InlineData(12)]
    [InlineData(14)]
    public async Task A_packed_tiff_file_is_refused_with_a_way_to_convert_it(byte bits)
    {
        var tiff = PictureBytes.Tiff([7, 7, 7, 7]);
        tiff[tiff.AsSpan().IndexOf("\u0002\u0001"u8) + 8] = bits;
        _sites.Write("site/ok/1.tif", tiff);

        var run = await Outcome.OfAsync("run", _sites["site"], "--predict", "input", "--out", _sites.Out, "--simulate");

        Assert.Contains($"packed in {bits} bits; save it with 16 bits", run.Error, StringComparison.Ordinal);
    }

    private Task<Outcome> LearnAsync(string folder) => _sites.RunAsync(_sites[folder], "--predict", "input", "--set", "rounds.count=1");

    // The good part of the test is a copy of a held-out one, so it cannot exceed the limit.
    private void Write(string learned, string good, string bad)
    {
        WriteFolder(learned, 20, isWorn: false);
        WriteFolder(bad, 3, isWorn: true);
        WriteFolder("ground_truth/crack", 2, isWorn: true);
        _sites.Write($"site/{good}/19.png", File.ReadAllBytes(_sites[$"site/{learned}/19.png"]));
    }

    private void WriteFolder(string folder, int count, bool isWorn)
    {
        for (var number = 0; number < count; number++)
        {
            _sites.Write($"site/{folder}/{number:00}.png", PictureBytes.Grey(_sites.Stripes(isWorn)));
        }
    }
}
