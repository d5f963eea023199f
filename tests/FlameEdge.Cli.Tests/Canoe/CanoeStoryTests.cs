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
}
