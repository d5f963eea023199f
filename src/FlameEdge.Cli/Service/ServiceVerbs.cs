using System.CommandLine;
using FlameEdge.Cli.Searching;
using FlameEdge.Cli.Watching;
using FlameEdge.Running;

namespace FlameEdge.Cli.Service;

/// <summary><c>service</c>: runs <c>watch</c> under systemd.</summary>
internal static class ServiceVerbs
{
    public static Command Create(HostParts parts, ServiceMachine? other = null)
    {
        var machine = other ?? new("/", Environment.IsPrivilegedProcess, SystemCommand.RunAsync);
        var status = new Command("status", "Show whether the service runs, its broker, its devices and the address of its dashboard.");
        status.SetAction(
            (parsed, token) => new ServiceReport(machine, parsed.InvocationConfiguration.Output, parts.Time).WriteAsync(token)
        );
        var remove = new Command("remove", "Stop and disable the service. Its settings and what it has learned stay.");
        remove.SetAction((parsed, _) => RemoveAsync(machine, parsed.InvocationConfiguration.Output));
        return new("service", "Keep watch running on this machine, through crashes, reboots and upgrades.")
        {
            Install(parts, machine),
            status,
            remove,
        };
    }

    private static Command Install(HostParts parts, ServiceMachine machine)
    {
        var verb = new Command("install", "Check and store the options of watch, and start the service. A second call changes them.");
        var search = new SearchArguments(verb, isOfService: true);
        var running = new WatchArguments(verb, isOfService: true);
        var takeOver = new Option<bool>("--take-over") { Description = "copy all that watch has learned in the current folder" };
        verb.Add(takeOver);
        verb.SetAction(
            (parsed, token) =>
            {
                machine.Require("install");
                var request = running.Read(parsed, search.Broker.Read(parsed), search.Filters(parsed), search.Listening(parsed)) with
                {
                    Folder = machine.Current,
                    Sensors = search.Sensors.Read(parsed),
                };
                var install = new ServiceInstall(machine, parts, new(parsed.InvocationConfiguration, parts.Time))
                {
                    Rebirth = search.Rebirth(parsed),
                };
                return install.RunAsync(request, parsed.GetValue(takeOver), token);
            }
        );
        return verb;
    }

    private static async Task RemoveAsync(ServiceMachine machine, TextWriter output)
    {
        machine.Require("remove");
        await machine.DoAsync("systemctl", "disable", "--now", ServiceMachine.Unit);
        await output.WriteLineAsync(
            $"The service is stopped and disabled. Its state stays in {machine.Home}, and its settings in {machine.Settings}."
        );
    }
}
