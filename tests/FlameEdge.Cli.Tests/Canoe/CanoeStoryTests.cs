using FlameEdge.Cli.Canoe;

namespace FlameEdge.Cli.Tests.Canoe;

public class CanoeStoryTests : Tool
{
    [Fact]
    public void What_workers_found_in_their_data_is_no_part_of_the_story()
    {
        Write(
            "events.jsonl",
            """
            {"event":"data","worker":"site_0","rows":315,"classes":{"normal":260,"worn bearing":55}}
            {"event":"request","site":"site_0","batch":4,"request":65537,"classes":["oil leak"]}

            """
        );

        Assert.Equal([(5, "site_0 gets rows of oil leak, which it hardly knows, and asks for help")], CanoeStory.Read(Folder).Sentences());
    }

    [Fact]
    public async Task A_site_that_borrows_ahead_is_not_the_target_and_its_packets_count_apart()
    {
        Write(
            "events.jsonl",
            """
            {"event":"request","site":"site_1","batch":70,"classes":["rust"],"ahead":true}
            {"event":"received","site":"site_1","batch":70,"bytes":900}
            {"event":"verdict","site":"site_1","batch":70,"classes":["rust"],"peer":"site_2","accepted":true,"ahead":true}
            {"event":"request","site":"site_0","batch":4,"classes":["rust"]}
            {"event":"received","site":"site_0","batch":5,"bytes":400}

            """
        );

        var (_, output, _) = await RunAsync("canoe", "story", Folder);

        Assert.Contains("site_1 has too few rows of rust at its end, and borrows ahead", output, StringComparison.Ordinal);
        Assert.Contains("site_1 keeps rust from site_2, but cannot test that", output, StringComparison.Ordinal);
        Assert.Contains("site_0: 1 requests, packets of 400 bytes in all", output, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_site_has_recovered_with_the_first_of_three_scores_near_its_last_ones_alone()
    {
        Array.ForEach(["helped", "alone"], name => Directory.CreateDirectory(Path.Combine(Folder, name)));
        Write("helped/events.jsonl", Scores(0.9, 0.9, 0.5, 0.9, 0.9, 0.9, 0.9));
        Write("alone/events.jsonl", Scores([0.9, .. Enumerable.Repeat(0.5, 9), .. Enumerable.Repeat(0.8, 30)]));

        var (_, output, _) = await RunAsync("canoe", "story", Path.Combine(Folder, "helped"), Path.Combine(Folder, "alone"));

        Assert.Contains("accuracy 0.760 is reached with help after batch 3, and alone after batch 10", output, StringComparison.Ordinal);
    }

    // The first score belongs to the warm-up.
    private static string Scores(params double[] accuracies) =>
        string.Concat(
            accuracies.Select(
                static (accuracy, index) =>
                    FormattableString.Invariant($$"""{"event":"score","site":"site_0","batch":{{index - 1}},"accuracy":{{accuracy}}}""")
                    + "\n"
            )
        );
}
