using FlameEdge.Testing;
using FlameEdge.Testing.Channels;

namespace FlameEdge.Scenarios.Kill;

/// <summary>Workers die while they agree on what their files hold: the first model is that of an undisturbed run.</summary>
[Trait("kill", "short")]
[Trait("group", "all")]
public sealed class AgreementKillTests : IDisposable
{
    private readonly TemporaryFolder _folder = new();

    public static TheoryData<string, string[]> Kills =>
        new()
        {
            { "tree", ["trainer_1 data-asked data-answered", "middle_0 data-asked data-answered", "aggregator_0 data-gathered data-kept"] },
            { "ring", ["trainer_1 data-asked data-answered", "trainer_0 data-gathered data-kept"] },
            {
                "hybrid",
                [
                    "trainer_1 data-asked data-answered",
                    "trainer_0 data-asked data-answered data-kept",
                    "aggregator_0 data-gathered data-kept",
                ]
            },
        };

    public void Dispose() => _folder.Dispose();

    [Theory]
    [MemberData(nameof(Kills))]
    public async Task Who_dies_before_the_first_model_changes_no_bit(string topology, string[] kills)
    {
        var job = (
            topology switch
            {
                "tree" => KillJob.Tree(rounds: 2),
                "ring" => KillJob.Ring("kill-agreeing-ring", rounds: 2),
                _ => KillJob.Hybrid("kill-agreeing-hybrid", rounds: 2),
            }
        ).FromFiles(_folder.Path);
        var expected = await Undisturbed.Of(job);
        await using var broker = await Mosquitto.StartAsync();
        await using var fleet = new FleetOfProcesses(job, broker.Port);

        await KillCycle.AtPointsAsync(fleet, [.. kills.Select(kill => kill.Split(' ')).Select(kill => (kill[0], kill[1..]))]);

        Undisturbed.RequireSame(expected, fleet);
    }
}
