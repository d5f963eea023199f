using FlameEdge.Agent;
using FlameEdge.Cli.Learning;
using FlameEdge.Cli.Output;
using FlameEdge.Rounds;
using FlameEdge.Running;
using FlameEdge.Telemetry;
using FlameEdge.Testing;

namespace FlameEdge.Cli.Tests.Learning;

/// <summary>What <c>learn</c> writes, shows and refuses.</summary>
public sealed class LearnVerbTests
{
    private static CancellationToken Token => TestContext.Current.CancellationToken;

    [Fact]
    [Trait("group", "broker")]
    public async Task An_unknown_dataset_and_a_missing_controller_are_refused_before_a_file_is_written()
    {
        await using var plant = new Plant();
        await plant.StartAsync();
        (await plant.LearnAsync("cnc")).IsRefusal(ExitCode.BadJob, "no gateway at this broker has a dataset", "flame-edge watch");

        await plant.JoinAsync("gw-1");
        (await plant.LearnAsync("cnd")).IsRefusal(ExitCode.BadJob, "no gateway has the dataset 'cnd'", "They have: cnc");
        (await plant.LearnAsync("../Cnc #")).IsRefusal(ExitCode.BadJob, "They have: cnc");

        // On a busy machine, the short timeout may end an earlier step.
        string[] toOther = ["learn", "cnc", "--shared", "--controller", "other", "--timeout", "3", "--folder", plant.Fleet.PathOf("jobs")];
        var unanswered = await Eventually.ValueAsync(
            () => plant.Fleet.AskAsync(toOther),
            static outcome => outcome.Error.Contains("controller 'other'", StringComparison.Ordinal)
        );
        unanswered.IsRefusal(ExitCode.TimedOut, "controller 'other' did not answer", "'flame-edge controller' starts one");

        await plant.StopAsync("gw-1");
        (await plant.LearnAsync("cnc")).IsRefusal(ExitCode.BadJob, "Start gw-1 again");
        Assert.False(File.Exists(plant.JobFile));
    }

    [Fact]
    [Trait("group", "broker")]
    public async Task A_changed_file_is_submitted_as_it_is_and_a_running_job_is_only_shown()
    {
        await using var plant = new Plant();
        await plant.StartAsync("gw-1", "gw-2");
        var own = SensorJob.Yaml("cnc", isShared: false) + "seed: 7\n";
        Directory.CreateDirectory(Path.GetDirectoryName(plant.JobFile)!);
        await File.WriteAllTextAsync(plant.JobFile, own, Token);
        (await plant.LearnAsync("cnc", "--shared")).IsRefusal(ExitCode.BadJob, "has your changes");

        var first = await plant.LearnAsync("cnc");
        Assert.StartsWith($"Job: {plant.JobFile}, with your changes\n", first.Output, StringComparison.Ordinal);
        await plant.UntilKnownAsync("gw-1", "ok", static _ => true);
        await plant.UntilKnownAsync("gw-2", "ok", static _ => true);
        await plant.Fleet.StateAsync("cnc", "running");

        var again = await plant.LearnAsync("cnc");
        Assert.StartsWith("cnc: 2 gateways learn. Topics: flameedge/job/cnc/#\n", again.Output, StringComparison.Ordinal);
        Assert.Contains("No fault has a label yet.", again.Output, StringComparison.Ordinal);
        (await plant.LearnAsync("cnc", "--shared")).IsRefusal(ExitCode.BadJob, "flame-edge job stop cnc");
        Assert.Equal(own, await File.ReadAllTextAsync(plant.JobFile, Token));
    }

    [Fact]
    public void The_shared_job_of_raw_samples_is_a_network_whose_steps_do_not_shrink_with_the_rows()
    {
        using var folder = new TemporaryFolder();
        var file = new LearnFile(folder["flame-edge"], "cnc");

        var job = file.Prepare(isShared: true, isShared => SensorJob.Yaml("cnc", isShared, isRaw: true)).Text;

        Assert.Equal("cnn", $"{job.GetProperty("model").GetProperty("kind")}");
        Assert.Equal("100", $"{job.GetProperty("training").GetProperty("steps")}");
        Assert.False(file.IsChanged);
    }

    [Theory]
    [InlineData("cnc")]
    [InlineData("007")]
    [InlineData("null")]
    public void A_file_that_learn_has_written_becomes_the_other_kind_of_job(string dataset)
    {
        using var folder = new TemporaryFolder();
        var file = new LearnFile(folder["flame-edge"], dataset);

        Assert.Equal(dataset, file.Prepare(isShared: false, isShared => SensorJob.Yaml(dataset, isShared)).Job.Value);
        Assert.Equal(
            "1h",
            file.Prepare(isShared: true, isShared => SensorJob.Yaml(dataset, isShared))
                .Text.GetProperty("fleet")
                .GetProperty("repeat")
                .GetString()
        );
        Assert.False(file.IsChanged);
    }

    [Fact]
    public void The_table_has_a_cell_for_each_class_and_a_line_for_each_site_that_lacks_something()
    {
        SiteClass borrowed = new("bearing", 0) { From = "gw-1", Bytes = 536 };
        JobWorker[] workers =
        [
            new("site_0", "gw-2", "running") { Known = [new("ok", 1), new("leak", 4) { HelpsFrom = 5 }, borrowed], Reason = "gw-2 has 4" },
            new("site_1", "gw-1", "lost") { Known = [new("ok", 0), new("bearing", 115) { CanHelp = true }] },
            new("site_2", "gw-3", "running"),
        ];
        using var output = new StringWriter();

        SiteTable.Write(output, workers);

        var lines =
            from line in output.ToString().Split('\n')
            where line.Any(char.IsLetter)
            select string.Join('|', line.Split("  ", StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries));
        Assert.Equal(
            [
                "gateway|ok|bearing|leak",
                "gw-1|-|115 rows, can help|-",
                "gw-2|1 row|from gw-1, 536 bytes|4 rows; can help from 5",
                "gw-1: lost.",
                "gw-2 has 4.",
                "gw-3 has not reported its rows: it waits for the others.",
            ],
            lines
        );
    }

    [Fact]
    public void The_rows_of_small_classes_count_in_the_accuracy_above_the_table()
    {
        using var output = new StringWriter();

        ClassTable.Write(output, ConfusionMatrix.Of([64, 0, 0, 0], ["ok", "crack"]).Within(72, 64));

        Assert.StartsWith("accuracy 0.8889 on 72 rows", output.ToString(), StringComparison.Ordinal);
        Assert.Contains("Small classes: 0 of 8 rows were right.", output.ToString(), StringComparison.Ordinal);
        Assert.DoesNotContain("not tested", output.ToString(), StringComparison.Ordinal);
    }

    [Fact]
    public void A_class_without_test_rows_is_named_as_not_tested()
    {
        using var output = new StringWriter();

        ClassTable.Write(output, ConfusionMatrix.Of([2, 0, 0, 0], ["ok", "bearing"]));

        Assert.EndsWith("bearing was not tested: no scored row has such a label.\n", output.ToString(), StringComparison.Ordinal);
    }
}
