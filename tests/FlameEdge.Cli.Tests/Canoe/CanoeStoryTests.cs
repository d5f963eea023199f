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
