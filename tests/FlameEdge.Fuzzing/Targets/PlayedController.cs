using System.Text.Json;
using FlameEdge.Channels;
using FlameEdge.Control.Fleet;
using FlameEdge.Control.Jobs.Controlling;
using FlameEdge.Control.Jobs.Life;
using FlameEdge.Fuzzing.Inputs;
using FlameEdge.Tests.Control.Jobs;

namespace FlameEdge.Fuzzing.Targets;

/// <summary>A controller with two agents and a running job.</summary>
internal static class PlayedController
{
    private const int LeaseSeconds = 15;

    public static ScriptedFleet Running()
    {
        var fleet = new ScriptedFleet().Up(ScriptedFleet.Birth("a", "d-0")).Up(ScriptedFleet.Birth("b", "d-1"));
        fleet.Wish("demo", ScriptedFleet.Job());
        return fleet.Review();
    }

    /// <summary>Gives the controller a notice, and lets it act on it.</summary>
    public static void Take(BulletinTopic topic, byte[] json)
    {
        var fleet = Running();
        fleet.Core.Intake.Take(new(topic, json), new(fleet.Clock, ScriptedFleet.Start + fleet.Clock));
        fleet.Review().Pass(LeaseSeconds);
    }

    public static byte[] StateOfAgent()
    {
        var task = Running().TaskOf("a")!;
        var job = task.Jobs[0];
        var work = job.Workers.Keys.Select(worker => new WorkReport
        {
            Job = job.Job,
            Generation = job.Generation,
            Worker = worker,
            Attempt = 1,
            Phase = WorkPhase.Running,
            Round = 1,
        });
        var state = new AgentState
        {
            Agent = "a",
            Incarnation = 1,
            State = AgentCondition.Busy,
            Epoch = task.Epoch,
            Revision = task.Revision,
            Work = [.. work],
        };
        return FleetJson.Write(state, FleetJson.Default.AgentState);
    }

    /// <summary>What the controller stores: its own document, then that of the job.</summary>
    public static byte[] Stored() =>
        Parts.Join(
            new ControllerCore(new()).Claim()[0].Document!.Value.ToArray(),
            JsonSerializer.SerializeToUtf8Bytes(Running().Core.Lives["demo"].Record, ControllerJson.Default.JobRecord)
        );

    public static void Load(byte[] input)
    {
        var parts = Parts.Split(input);
        new ControllerCore(new()).Load(parts[0], parts.Skip(1));
    }
}
