using System.Globalization;
using FlameEdge.Testing;

namespace FlameEdge.Tests.Control.Keeping;

[Collection(VirtualClock.Alone)]
[Trait("group", "all")]
public sealed class FleetFaultTests
{
    // In seed 1422 an aggregator dismisses the trainers under a restored controller.
    // In seed 1001862 an aggregator offers a restored controller the checkpoint of a run that it does not know.
    public static TheoryData<int> Seeds => [.. Enumerable.Range(0, 30), 1422, 1001862];

    // In seed 1002213 a restored controller begins a run during a trial. In seed 1002247 all gateways of a group are drained.
    // In seed 1004205 a gateway returns with a refused version, while the first versions of a new graph are on trial.
    // In seeds 1008098 and 1008099 a revert meets a run that is stopping, and the unfinished run of a former graph.
    // In seed 1008114 a job returns from groups to one model, whose new version is on trial.
    // In seed 1009268 a newcomer with other columns is alone in its ring.
    public static TheoryData<int> DrawnSeeds => [.. Enumerable.Range(0, 24), 1002213, 1002247, 1004205, 1008098, 1008099, 1008114, 1009268];

    // In seed 1161 two backups are restored, and all versions are withdrawn between them.
    // In seed 1008074 a backup has a trial whose week is over, and other gateways have refused its version since.
    public static TheoryData<int> UpkeepSeeds => [.. Enumerable.Range(0, 18), 1161, 1008074];

    public static TheoryData<int> StopSeeds => [.. Enumerable.Range(0, 18)];

    [Theory]
    [MemberData(nameof(Seeds))]
    public Task Nothing_is_missing_when_the_right_controller_and_settings_are_back(int seed) => FaultStory.PlayAsync(seed);

    [Theory]
    [MemberData(nameof(DrawnSeeds))]
    public Task Every_topology_keeps_its_versions_through_faults_and_commands(int seed) => FaultStory.PlayDrawnAsync(seed);

    [Theory]
    [MemberData(nameof(UpkeepSeeds))]
    public Task The_problems_and_the_versions_in_use_are_those_of_the_simulation(int seed) => UpkeepStory.PlayAsync(seed);

    [Theory]
    [MemberData(nameof(StopSeeds))]
    public Task No_finished_round_is_lost_unless_an_operator_takes_it_back(int seed) => StopStory.PlayAsync(seed);

    [Fact(Explicit = true)]
    [Trait("long", "fleet-upkeep")]
    public Task No_round_is_lost_with_further_seeds() => PlaySeedsAsync(StopStory.PlayAsync);

    [Fact(Explicit = true)]
    [Trait("long", "fleet-faults")]
    public Task Nothing_is_missing_with_further_seeds() => PlaySeedsAsync(FaultStory.PlayDrawnAsync);

    [Fact(Explicit = true)]
    [Trait("long", "fleet-upkeep")]
    public Task The_fleet_tells_the_truth_with_further_seeds() => PlaySeedsAsync(UpkeepStory.PlayAsync);

    private static async Task PlaySeedsAsync(Func<int, Task> play)
    {
        var first = NumberIn("FLAMEEDGE_SEED", otherwise: 30);
        var count = NumberIn("FLAMEEDGE_SEEDS", otherwise: 1000);
        List<int> failed = [];
        foreach (var seed in Enumerable.Range(first, count))
        {
            if (await Record.ExceptionAsync(() => play(seed)) is { } error)
            {
                TestContext.Current.TestOutputHelper?.WriteLine(error.Message);
                failed.Add(seed);
            }
        }

        TestContext.Current.TestOutputHelper?.WriteLine($"{count - failed.Count} of {count} seeds from {first} have passed.");
        Assert.Empty(failed);
    }

    private static int NumberIn(string variable, int otherwise) =>
        Environment.GetEnvironmentVariable(variable) is { } text ? int.Parse(text, CultureInfo.InvariantCulture) : otherwise;
}
