using FlameEdge.Models.Description;
using FlameEdge.Models.Loading;
using FlameEdge.Testing;
using FlameEdge.Testing.Samples;
using FlameEdge.Topology;

namespace FlameEdge.Tests.Data.Samples;

/// <summary>The classes of folders, and the files that are held out. Each recording has two windows, whose samples name the file.</summary>
public sealed class FolderTests : IDisposable
{
    private readonly SampleFolder _site = new("wav")
    {
        Window = new() { Samples = 1, Features = ["samples"] },
    };

    private DatasetSpec Dataset => ReferenceSpecs.Dataset(_site.Source) with { HoldOut = 0.2 };

    public void Dispose() => _site.Dispose();

    [Theory]
    [InlineData("train/ok/1", "train/ok/2", "train/worn/3", "Test/ok/4", "val/worn/5")]
    [InlineData("ok/train/1", "ok/train/2", "worn/train/3", "ok/test/4", "worn/test/5")]
    [InlineData("train/ok/1", "train/ok/2", "train/worn/3", "test/ok/4", "test/worn/5", "masks/worn/6")]
    public void The_folders_for_learning_and_scoring_are_no_classes(params string[] files)
    {
        Write(files);

        var report = new DatasetLoader().Survey(Dataset);

        Assert.Equal(["ok", "worn"], report.Classes.Select(static one => one.Name));
        Assert.Equal([4, 5], Scored(DataDescription.Of([report])));
        Assert.Equal(new(Recordings: 2, AreCut: false, Compared: 0, Copies: 0), report.Concerns?.Scored);
    }

    [Fact]
    public void A_class_may_be_called_train()
    {
        Write("train/day/1", "car/night/2");

        Assert.Equal(["car", "train"], _site.Survey().Classes.Select(static one => one.Name));
    }

    [Fact]
    public void The_last_whole_recordings_are_held_out_and_a_single_one_is_cut()
    {
        Write([.. Enumerable.Range(10, 10).Select(static number => $"ok/{number}"), "worn/30", "worn/31"]);
        var whole = new DatasetLoader().Survey(Dataset);
        _site.Write("loose/40.wav", new WavBytes().Of(Enumerable.Repeat(40 / 128.0, 5)));
        var cut = new DatasetLoader().Survey(Dataset);

        Assert.Equal([40, 18, 19, 31], Scored(DataDescription.Of([cut])));
        Assert.Equal((3, false, true), (whole.Concerns?.Scored?.Recordings, whole.Concerns?.Scored?.AreCut, cut.Concerns?.Scored?.AreCut));
    }

    [Fact]
    public void A_run_of_an_older_version_keeps_its_classes_and_its_rows()
    {
        Write("train/ok/1", "train/ok/2", "train/worn/3", "test/ok/4", "test/ok/5", "test/worn/6");
        var former = DataDescription.Of([_site.Survey()]) with { Classes = ["test", "train"], SampleRules = SampleRules.Former };

        var held = new DatasetLoader().Load(Dataset with { IsScored = true }, former).Rows;

        Assert.Equal([0, 1], held.Labels.ToArray());
        Assert.Equal([6, 3], Scored(former));
    }

    [Theory]
    [InlineData(SampleRules.WholeFiles, 4, 5)]
    [InlineData(SampleRules.Current, 4)]
    public void An_autoencoder_scores_on_defects_only_in_a_run_of_an_older_version(int rules, params int[] scored)
    {
        Write("train/ok/1", "train/ok/2", "test/ok/4", "test/worn/5");
        var dataset = Dataset with { Predicts = PredictionKind.Input, Source = _site.Source with { Predicts = PredictionKind.Input } };
        var description = DataDescription.Of([new DatasetLoader().Survey(dataset)]) with { SampleRules = rules };

        var held = new DatasetLoader().Load(dataset with { IsScored = true }, description).Rows;

        Assert.Equal(scored, held.Features.ToArray().Select(static sample => (int)(sample * 128)).Distinct());
    }

    [Fact]
    public void One_older_gateway_makes_all_use_its_rules()
    {
        Write("ok/1");
        var report = _site.Survey();

        Assert.Equal(SampleRules.Current, DataDescription.Of([report, report]).SampleRules);
        Assert.Equal(SampleRules.Former, DataDescription.Of([report, report with { SampleRules = SampleRules.Former }]).SampleRules);
    }

    [Fact]
    public void The_results_of_a_run_are_no_class()
    {
        Write("ok/1", "out/learn/2", "results/3");
        _site.Write("out/learn/job.yaml", [1]);
        _site.Write("results/events.jsonl", [1]);

        Assert.Equal([new("ok", 2)], _site.Survey().Classes);
        Assert.Empty(_site.Survey().Warnings);
    }

    [Fact]
    public void A_class_without_a_readable_file_is_reported_with_the_way_to_convert_it()
    {
        Write("ok/1");
        _site.Write("dent/a.flac", [1]);
        _site.Write("broken/a.wav", [1]);
        _site.Write("notes/a.txt", [1]);

        var report = DescriptionText.ReadReport(DescriptionText.Write(_site.Survey()));

        Assert.Equal(["broken", "dent"], report.Concerns?.LostClasses);
        Assert.Contains(report.Warnings, static line => line.Contains("ffmpeg -i NAME.flac NAME.wav", StringComparison.Ordinal));
    }

    [Theory]
    [InlineData(true, "a/ok/1", "a/worn/2", "b/ok/3", "b/worn/4")]
    [InlineData(false, "ok/monday/1", "ok/tuesday/2", "worn/tuesday/3", "worn/friday/4")]
    public void Classes_with_the_same_subfolders_are_reported(bool isReported, params string[] files)
    {
        Write(files);

        Assert.Equal(isReported, _site.Survey().Concerns?.RepeatsFolders);
    }

    private void Write(params string[] files) =>
        Array.ForEach(files, file =>
            _site.Write($"{file}.wav", new WavBytes().Of(Enumerable.Repeat(int.Parse(file.Split('/')[^1]) / 128.0, 2)))
        );

    private int[] Scored(DataDescription description) =>
        [
            .. new DatasetLoader()
                .Load(Dataset with { IsScored = true }, description)
                .Rows.Features.ToArray()
                .Select(static sample => (int)(sample * 128))
                .Distinct(),
        ];
}
