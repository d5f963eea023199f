using FlameEdge.Models.Description;

namespace FlameEdge.Tests.Control.Jobs;

public sealed class TaskRulesTests
{
    [Theory]
    [InlineData("d-1", false)]
    [InlineData("other", true)]
    public void An_older_agent_sets_the_rules_for_files_only_in_its_own_jobs(string ofOlderAgent, bool hasCurrentRules)
    {
        var fleet = new ScriptedFleet().Up(ScriptedFleet.Birth("a", "d-0") with { Supports = [DataRules.Support] });
        fleet.Up(ScriptedFleet.Birth("b", ofOlderAgent) with { Supports = [], Programs = ["trainer"] });
        if (hasCurrentRules)
        {
            fleet.Up(ScriptedFleet.Birth("c", "d-1") with { Supports = [DataRules.Support] });
        }

        fleet.Wish("demo", ScriptedFleet.Job());
        fleet.Review();

        Assert.Equal(hasCurrentRules, Assert.Single(fleet.TaskOf("a")!.Jobs).HasCurrentRules);
    }
}
