using FlameEdge.Channels;
using FlameEdge.Channels.Presence;
using FlameEdge.Control.Fleet;
using FlameEdge.Testing.Simulation;

namespace FlameEdge.Tests.Control.Repairing;

/// <summary>Compares what the agents do with what the controller knows, and with what a new reader gets from the broker.</summary>
internal static class FleetViews
{
    public static readonly TimeSpan Healing = TimeSpan.FromMinutes(2);

    public static AliveNote? SignOf(this SimulatedFleet fleet, Device device) =>
        PresenceJson.ReadAlive(Retained(fleet, device, BulletinKind.Alive));

    public static async Task RequireAgreementAsync(this SimulatedFleet fleet)
    {
        var core = await fleet.ControllerCoreAsync();
        foreach (var device in fleet.Devices)
        {
            var seen = core.Fleet.Find(device.Name);
            Assert.Equal((device.Name, device.IsOn), (device.Name, seen?.IsUp == true));
            if (device.State is not { } state)
            {
                // A controller cannot correct the life sign of an agent whose messages it has never received.
                Assert.True(
                    seen?.Alive is null || seen.Birth is null || fleet.SignOf(device)?.State == AliveNote.Lost,
                    $"{device.Name} has no will."
                );
                continue;
            }

            var birth = FleetJson.Read(Retained(fleet, device, BulletinKind.Birth), FleetJson.Default.AgentBirth);
            Assert.Equal((device.Line?.Session, AliveNote.Online), (fleet.SignOf(device)?.Session, fleet.SignOf(device)?.State));
            Assert.Equal(state.Incarnation, birth?.Incarnation);
            Assert.Equal(state.Incarnation, seen?.Birth?.Incarnation);
            Assert.Equal(TextOf(state), TextOf(seen?.State));
            Assert.Equal(TextOf(state), TextOf(FleetJson.Read(Retained(fleet, device, BulletinKind.State), FleetJson.Default.AgentState)));
            Assert.Equal((state.Epoch, state.Revision), (seen?.SentTask?.Epoch, seen?.SentTask?.Revision));
            Assert.Equal((state.Epoch, state.Revision), (fleet.TaskOf(device)?.Epoch, fleet.TaskOf(device)?.Revision));
        }

        var record = core.Lives[SimulatedFleet.Job].Record;
        Assert.Equal((core.Epoch, record.Phase, record.Round), (fleet.Status?.Epoch, fleet.Status?.State, fleet.Status?.Round));
    }

    private static string TextOf(AgentState? state) =>
        $"{state?.Agent} {state?.Incarnation} {state?.Epoch}.{state?.Revision} "
        + string.Join(", ", state?.Work.Select(static work => $"{work.Worker} #{work.Attempt} {work.Phase}") ?? []);

    private static byte[]? Retained(SimulatedFleet fleet, Device device, BulletinKind kind) =>
        fleet.Broker.Retained.FirstOrDefault(notice => notice.Topic == BulletinTopic.OfFleet(new(device.Name), kind))?.Json.ToArray();
}
