using FlameEdge.Topology;

namespace FlameEdge.Control.Gates;

/// <summary>
/// Holds work back while the gateway runs on a battery with a low charge. Work continues if mains power is online, or if there is no
/// battery.
/// </summary>
/// <param name="leastPercent">The minimum charge at which work runs.</param>
/// <param name="sources">The system folder that contains <c>class/power_supply/*</c>.</param>
internal sealed class PowerGate(int leastPercent, GateSources sources) : IWorkGate
{
    public WorkHold? Judge(JobSpec job, WorkerPlan worker)
    {
        var supplies = Figures.Folders(Path.Combine(sources.SysFolder, "class", "power_supply"));
        if (supplies.Any(IsMainsOnline))
        {
            return null;
        }

        // With several batteries, the fullest one counts.
        return
            supplies.Where(IsBattery).Max(supply => Figures.Read(Path.Combine(supply, "capacity"))) is { } charge && charge < leastPercent
            ? new($"battery: {charge} %, continues from {leastPercent} %", IsForGood: false)
            : null;
    }

    private static bool IsMainsOnline(string supply) => !IsBattery(supply) && Figures.Read(Path.Combine(supply, "online")) == 1;

    // A mouse or a pen has a battery too. Its scope is "Device".
    private static bool IsBattery(string supply) =>
        Figures.Line(Path.Combine(supply, "type")) == "Battery" && Figures.Line(Path.Combine(supply, "scope")) != "Device";
}
