using System.Text.Json;
using FlameEdge.Agent.Running;
using FlameEdge.Cli.Plots;
using FlameEdge.Rounds;
using FlameEdge.Testing;

namespace FlameEdge.Cli.Tests.Output;

/// <summary>The time and the bytes that <c>compare</c> shows, from results that are written by hand.</summary>
public sealed class CompareCostTests : IDisposable
{
    private static readonly JobResult s_older = Result(Round(1), Round(2));
    private static readonly JobResult s_tree = Result(TreeRound(1, 200), TreeRound(2, 600));
    private readonly TemporaryFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Fact]
    public async Task The_totals_have_all_levels_but_the_local_ones()
    {
        var lines = await CompareAsync(Save("tree", s_tree));

        Assert.Contains("run accuracy loss rows rounds sent up sent down time", lines, StringComparer.Ordinal);
        Assert.Contains("tree 0.5000 - - 2 6.0 kB 14.0 kB 600.00 s", lines, StringComparer.Ordinal);
        Assert.Contains("tree plant 4.0 kB 8.0 kB yes", lines, StringComparer.Ordinal);
        Assert.Contains("tree hall 18.0 kB 18.0 kB no, local", lines, StringComparer.Ordinal);
    }

    [Fact]
    public async Task A_result_of_an_older_version_shows_what_it_has_with_a_note()
    {
        var lines = await CompareAsync(Save("old", s_older));

        Assert.Contains("old 0.5000 - - 2 200 B 100 B 6.00 s", lines, StringComparer.Ordinal);
        Assert.Contains(lines, static line => line.StartsWith("old is of an older release", StringComparison.Ordinal));
    }

    [Fact]
    public async Task The_totals_have_the_part_of_a_local_channel_that_went_through_the_broker()
    {
        var open = TreeRound(2, 600);
        var traffic = open.Traffic!.ToDictionary(StringComparer.Ordinal);
        traffic["hall"] = traffic["hall"] with { DetourUp = 3000, DetourDown = 1000 };

        var lines = await CompareAsync(Save("tree", Result(TreeRound(1, 200) with { Traffic = traffic }, open)));

        Assert.Contains("tree 0.5000 - - 2 9.0 kB 15.0 kB 600.00 s", lines, StringComparer.Ordinal);
        Assert.Contains("tree hall 18.0 kB 18.0 kB 4.0 kB, direct way blocked", lines, StringComparer.Ordinal);
    }

    [Theory]
    [InlineData(Verdict.Counted, true)]
    [InlineData(Verdict.Absent, false)]
    public async Task A_counted_worker_without_bytes_gets_a_note(Verdict below, bool isNoted)
    {
        var round = TreeRound(1, 200) with
        {
            Verdicts = [new() { Worker = "hall_0", Verdict = Verdict.Counted }, new() { Worker = "trainer_0", Verdict = below }],
            WorkerTraffic = [new("hall_0", "plant", 2000, 4000)],
        };

        var lines = await CompareAsync(Save("tree", Result(round)));

        Assert.Equal(isNoted, lines.Any(static line => line.StartsWith("tree lacks the bytes of 1 of", StringComparison.Ordinal)));
    }

    [Fact]
    public async Task The_error_for_a_folder_with_only_a_model_says_where_a_fleet_has_the_result()
    {
        File.WriteAllText(_folder["model.parameters"], "");

        var compared = await Outcome.OfAsync("compare", _folder.Path);

        Assert.Equal(40, compared.Code);
        Assert.Contains("copy results/JOB from the state folder", compared.Error, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("round", "round", 1, 2)]
    [InlineData("time", "time (min)", 200 / 60.0, 10)]
    [InlineData("bytes", "sent up and down (kB)", 10, 20)]
    public async Task The_plot_places_each_round_at_its_cost_so_far(string by, string label, double first, double second)
    {
        var axis = CostAxis.Of(by, [s_tree, s_older]);

        await CompareAsync(Save("tree", s_tree), Save("old", s_older), "--plot", _folder["curves.png"], "--by", by);

        Assert.Equal(label, axis.Label);
        Assert.Equal([first, second], axis.Places(s_tree));
        Assert.True(new FileInfo(_folder["curves.png"]).Length > 5_000, "the picture is empty");
    }

    [Fact]
    public async Task An_axis_without_a_plot_is_refused()
    {
        var compared = await Outcome.OfAsync("compare", Save("tree", s_tree), "--by", "time");

        Assert.NotEqual(ExitCode.Ok, compared.Code);
        Assert.Contains("add --plot FILE", compared.Error, StringComparison.Ordinal);
    }

    [Fact]
    public void The_line_of_delays_names_three_workers()
    {
        WorkerDelay[] delays = [new("a", 3, 15) { Dataset = "press" }, new("b", 1, 2), new("c", 2, 1), new("d", 1, 1)];

        Assert.Equal(
            "rounds waited for: a (dataset press, 15.00 s in 3 rounds), b (2.00 s in 1 round), c (1.00 s in 2 rounds), and others",
            DelayText.Of(delays)
        );
    }

    private static RoundResult Round(int number) =>
        new()
        {
            Round = number,
            Outcome = RoundOutcome.Completed,
            Base = "",
            Model = "",
            Verdicts = [],
            Accuracy = 0.5,
            Seconds = 3,
            BytesUp = 100,
            BytesDown = 50,
        };

    private static RoundResult TreeRound(int number, double elapsed) =>
        Round(number) with
        {
            ElapsedSeconds = elapsed,
            Traffic = new Dictionary<string, ChannelBytes>(StringComparer.Ordinal)
            {
                ["hall"] = new(9000, 9000) { IsLocal = true },
                ["plant"] = new(2000, 4000),
                ["world"] = new(1000, 3000),
            },
        };

    private static JobResult Result(params RoundResult[] rounds) =>
        new()
        {
            Job = "j",
            Title = "j",
            State = "completed",
            Runtime = "",
            Workers = 2,
            Model = "",
            Rounds = rounds,
        };

    private string Save(string name, JobResult result)
    {
        Directory.CreateDirectory(_folder[name]);
        File.WriteAllText(_folder[name, "result.json"], JsonSerializer.Serialize(result, RoundsJson.Default.JobResult));
        return _folder[name];
    }

    // The lines have single spaces, and the runs have their short names.
    private async Task<string[]> CompareAsync(params string[] words)
    {
        var compared = await Outcome.OfAsync(["compare", .. words]);
        Assert.True(compared.Code == ExitCode.Ok, compared.Error);
        var lines = compared.Output.Replace(_folder.Path + Path.DirectorySeparatorChar, "", StringComparison.Ordinal).Split('\n');
        return Array.ConvertAll(lines, static line => string.Join(' ', line.Split(' ', StringSplitOptions.RemoveEmptyEntries)));
    }
}
