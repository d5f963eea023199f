using System.Diagnostics;
using FlameEdge.Control.Jobs;
using FlameEdge.Scenarios.Kill;

namespace FlameEdge.Scenarios.Fleet;

/// <summary>Two controllers and five agents, of which two have no data and can take the aggregator.</summary>
internal sealed class StandbyFleet(FleetBench fleet)
{
    /// <summary>The agents; the first three have the data.</summary>
    public static readonly string[] Agents = ["gw-0", "gw-1", "gw-2", "spare-a", "spare-b"];

    /// <summary>The controllers.</summary>
    public static readonly string[] Controllers = ["controller", "controller-b"];

    // The round that was under way, and one whose report may come late.
    private const int RoundsThatProve = 2;
    private const int FirstRounds = 5;

    private static readonly KillJob s_job = KillJob.OnFleet(trainers: 3, rounds: 60, TimeSpan.FromSeconds(6), "with-standby");

    private int _takeovers;

    /// <summary>The controller that is active.</summary>
    public string Active => Controllers[_takeovers % 2];

    private string Standby => Controllers[(_takeovers + 1) % 2];

    /// <summary>Starts the agents and the first controller, and waits for its first task.</summary>
    public async Task StartAsync()
    {
        fleet.StartController(Active);
        Array.ForEach(Agents, agent => fleet.StartAgent(agent));
        await fleet.ReadyAsync(Agents);
        await fleet.LoggedAsync($"\"controller\":\"{Active}\"");
    }

    /// <summary>Runs a job. The active controller and the aggregator's agent are killed in its middle, and their folders deleted.</summary>
    /// <returns>The time until rounds went on.</returns>
    public async Task<TimeSpan> TakeOverAsync()
    {
        var expected = await Undisturbed.Of(s_job);
        await StartStandbyAsync();
        var home = await SubmitAsync();

        var start = Stopwatch.GetTimestamp();
        await Task.WhenAll(fleet.KillAsync(Active), fleet.KillAsync(home));
        Array.ForEach([Active, home], fleet.Wipe);
        _takeovers++;
        var round = fleet.RoundOf(s_job.Name);
        await fleet.UntilAsync(
            (_, _) => fleet.RoundOf(s_job.Name) >= round + RoundsThatProve || fleet.IsOver(s_job.Name),
            "further rounds"
        );
        var pause = Stopwatch.GetElapsedTime(start);

        fleet.StartAgent(home);
        Assert.Equal(Active, (await fleet.UntilAsync(s_job.Name, JobPhase.Completed)).Controller);
        Undisturbed.RequireSame(expected, fleet.ResultOf(s_job.Name), fleet.History);
        Assert.Empty(fleet.Twice);
        return pause;
    }

    /// <summary>Deletes the job with the tool, which must find the active controller by itself.</summary>
    public async Task DeleteAsync()
    {
        var (code, _, error) = await fleet.CallAsync("job", "delete", s_job.Name, "--timeout", "60");
        Assert.True(code == ExitCode.Ok, $"{error}\n{fleet.History}");
    }

    /// <summary>
    /// The killed controller gets a copy, loses it, and starts again without <c>--standby</c>. The other must become its standby.
    /// </summary>
    public async Task TakeBackAsync()
    {
        await StartStandbyAsync();
        await fleet.KillAsync(Standby);
        fleet.Wipe(Standby);
        var known = fleet.History.Length;
        fleet.StartController(Standby);
        await fleet.LoggedAsync($"'{Active}' becomes a standby", known);
        _takeovers++;
        await fleet.LoggedAsync($"the standby has a copy of '{Active}'", known);
    }

    private Task StartStandbyAsync()
    {
        var known = fleet.History.Length;
        fleet.StartController(Standby, "--standby");
        return fleet.LoggedAsync($"the standby has a copy of '{Active}'", known);
    }

    // Returns the aggregator's agent.
    private async Task<string> SubmitAsync()
    {
        var former = fleet.StatusOf(s_job.Name)?.Generation;
        var home = string.Empty;
        await fleet.SubmitAsync(s_job.Text);
        await fleet.UntilAsync(
            (jobs, agents) =>
                jobs.GetValueOrDefault(s_job.Name) is { Warning: null } job
                && job.Generation != former
                && fleet.RoundOf(s_job.Name) >= FirstRounds
                && (home = FleetKill.HomeOf(agents, s_job.Name)).Length > 0,
            "the first rounds"
        );
        return home;
    }
}
