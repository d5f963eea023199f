using System.Text;
using FlameEdge.Agent;
using FlameEdge.Control.Jobs;
using FlameEdge.Federated.Privacy;
using FlameEdge.Testing;
using FlameEdge.Testing.Simulation;
using FlameEdge.Topology;

namespace FlameEdge.Tests.Control.Keeping;

/// <summary>The privacy budget of a dataset outlasts the runs and the folders of its job.</summary>
[Collection(VirtualClock.Alone)]
[Trait("group", "all")]
public sealed class PrivacyBudgetTests : IAsyncLifetime
{
    private readonly SimulatedFleet _fleet = new();

    public async ValueTask InitializeAsync() => await _fleet.StartAsync(devices: 3);

    public ValueTask DisposeAsync() => _fleet.DisposeAsync();

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void A_job_that_is_submitted_again_gets_only_what_is_left(bool isDeleted)
    {
        _fleet.Run(JobOf(rounds: 3));
        _fleet.Ask(isDeleted ? "deleted" : "stopped");
        _fleet.Pass(SimulatedFleet.Step);

        _fleet.Run(JobOf(rounds: 5), JobPhase.Failed);

        Assert.Equal(5, _fleet.Rounds.Count);
        Assert.Contains("has used up its privacy budget over all runs", _fleet.Status?.Reason, StringComparison.Ordinal);
    }

    [Fact]
    public void A_release_with_half_the_noise_counts_four_times()
    {
        _fleet.Run(JobOf(rounds: 1, noise: 4));

        _fleet.Run(JobOf(rounds: 5), JobPhase.Failed);

        Assert.Equal(2, _fleet.Rounds.Count);
    }

    [Fact]
    public async Task The_count_in_the_folder_of_an_earlier_version_is_taken_over()
    {
        foreach (var device in _fleet.Devices)
        {
            await device.StopAsync();
            var folder = device.Disk.Open(new JobKey(new(SimulatedFleet.Job), "0123456789ab"));
            var spent = Encoding.UTF8.GetBytes("""{"releases":4,"last":"run 4 0"}""");
            await folder.CommitAsync([new("privacy", "trainer_7", spent)], TestContext.Current.CancellationToken);
            await device.SwitchOnAsync();
        }

        _fleet.Pass(SimulatedFleet.Step);
        _fleet.Ask("deleted");
        _fleet.PassUntil(() => _fleet.Devices.TrueForAll(static device => device.Disk.Jobs.IsEmpty));
        _fleet.Run(JobOf(rounds: 5), JobPhase.Failed);

        Assert.Single(_fleet.Rounds);
    }

    [Fact]
    public void The_printed_epsilon_is_the_spent_one()
    {
        _fleet.Run(JobOf(rounds: 9));

        Assert.Equal(5, _fleet.Rounds.Count);
        Assert.Contains($"ε is {EpsilonOfFive():0.###} of", _fleet.Status?.Reason, StringComparison.Ordinal);
    }

    private static double EpsilonOfFive() => new PrivacyBudget(new() { Kind = PrivacySpec.Client, Noise = 8 }).EpsilonOf(5);

    private static string JobOf(int rounds, int noise = 8) =>
        SimulatedJobs.Flat(
            rounds,
            FormattableString.Invariant(
                $$""" "privacy":{"kind":"client","clip":1,"noise":{{noise}},"epsilon":{{EpsilonOfFive() + 0.01}} }, """
            )
        );
}
