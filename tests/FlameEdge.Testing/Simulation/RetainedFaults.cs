using FlameEdge.Channels;

namespace FlameEdge.Testing.Simulation;

/// <summary>Lets the broker lose and restore retained messages while all stay connected, so that no reconnect repairs them.</summary>
internal sealed class RetainedFaults(SimulatedFleet fleet, FleetFaults draws)
{
    private readonly List<Bulletin> _older = [];

    /// <summary>Begins a fault of the broker, lets something happen during it, and then some time pass.</summary>
    public async Task DisturbAsync()
    {
        _older.AddRange(fleet.Broker.Retained.Except(_older).ToList());
        var device = draws.Any(fleet.Devices);
        var kind = draws.Any([BulletinKind.Task, BulletinKind.State, BulletinKind.Birth, BulletinKind.Alive]);
        var older = draws.Any(_older.FindAll(notice => notice.Topic.Kind == kind));
        var (fault, begin) = draws.Any<(string, Action)>([
            ($"the broker loses each {kind}", () => fleet.Broker.Loses = notice => notice.Topic.Kind == kind),
            ($"the broker loses all of {device.Name}", () => fleet.Broker.Loses = notice => notice.Topic.Agent?.Value == device.Name),
            ("subscribers get nothing retained", () => fleet.Broker.HidesRetained = true),
            ($"the broker restores {older.Topic}", () => fleet.Broker.Publish(older)),
            ($"the bridge of {device.Name} is cut", () => device.Line?.IsBridgeCut = true),
            ("the broker works", Heal),
        ]);
        var (what, happen) = draws.Any<(string, Func<Task>)>([
            ("the job is paused", () => AskAsync("paused")),
            ("the job goes on", () => AskAsync("running")),
            ($"{device.Name} restarts", () => RestartAsync(device)),
            ($"{device.Name} loses its power", device.SwitchOffAsync),
            ("the controller restarts", () => fleet.ReplaceControllerAsync(fleet.ControllerState)),
            ("nothing else happens", static () => Task.CompletedTask),
        ]);
        draws.Note($"{fault}, and {what}");
        begin();
        await happen();
        fleet.Pass(TimeSpan.FromSeconds(draws.Any([4, 12, 40, 80])));
    }

    /// <summary>Ends the faults. What the broker has lost stays lost.</summary>
    public void Heal()
    {
        fleet.Broker.Loses = null;
        fleet.Broker.HidesRetained = false;
        fleet.Devices.ForEach(static device => device.Line?.IsBridgeCut = false);
    }

    private static async Task RestartAsync(Device device)
    {
        await device.SwitchOffAsync();
        await device.SwitchOnAsync();
    }

    private Task AskAsync(string state)
    {
        fleet.Ask(state);
        return Task.CompletedTask;
    }
}
