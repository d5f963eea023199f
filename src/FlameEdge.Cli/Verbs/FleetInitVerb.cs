using System.CommandLine;
using FlameEdge.Agent;
using FlameEdge.Agent.Verbs;
using FlameEdge.Cli.Securing;
using FlameEdge.Diagnostics;
using static FlameEdge.Cli.Securing.MemberArguments;

namespace FlameEdge.Cli.Verbs;

/// <summary><c>fleet init</c>: writes all files of a secured fleet, with a folder for each member.</summary>
internal static class FleetInitVerb
{
    public static Command Create()
    {
        var folder = new Option<string>("--folder")
        {
            Description = "folder for the files; existing files stay, and the command adds what is missing",
            DefaultValueFactory = _ => "fleet",
            HelpName = "DIR",
        };
        var broker = new Option<Uri?>("--broker")
        {
            Description = "address at which all programs reach the broker, such as mqtts://host:port",
            Required = true,
            HelpName = "URL",
            CustomParser = RunOptionChecks.Broker,
        };
        var agents = Names("--agents", "names of the gateways");
        var controllers = Names("--controllers", "names of the controllers; by default 'controller'");
        var operators = Names("--operators", "names of the operators, who submit jobs and configure agents; by default 'operator'");
        var days = new Option<double>("--days")
        {
            Description = "days that the certificates are valid",
            DefaultValueFactory = _ => 30,
            HelpName = "N",
            CustomParser = RunOptionChecks.Number(0.0001, 3650),
        };
        var verb = new Command(
            "init",
            "Write all files of a secured fleet: certificates, mosquitto's configuration and rights, and a folder for each program."
        )
        {
            agents,
            broker,
            controllers,
            operators,
            folder,
            days,
        };
        var members = new MemberArguments();
        var sensorBroker = new Option<Uri?>("--sensor-broker")
        {
            Description =
                "address at which sensors log in with a password, such as mqtt://host:1883; "
                + "by default with TLS on the port after the broker's",
            HelpName = "URL",
            CustomParser = RunOptionChecks.Broker,
        };
        var remove = new Option<string[]>("--remove")
        {
            Description = "a sensor, a person or a filter of --telemetry or --rebirth to remove",
            HelpName = "NAME",
        };
        members.AddTo(verb);
        verb.Add(sensorBroker);
        verb.Add(remove);
        verb.SetAction(parsed =>
        {
            var address = parsed.GetValue(broker)!; // The broker is required, and the folder has a default.
            if (address.Scheme != "mqtts")
            {
                throw new TopologyException(
                    $"--broker {address} has no TLS: write mqtts://{address.Host}:8883, the port on which mosquitto is to listen"
                );
            }

            var fleet = new FleetFolder(parsed.GetValue(folder)!, address, TimeSpan.FromDays(parsed.GetValue(days)));
            var change = new FleetChange(
                Split(parsed.GetValue(agents)),
                Split(parsed.GetValue(controllers)),
                Split(parsed.GetValue(operators)),
                members.Read(parsed) with
                {
                    SensorBroker = parsed.GetValue(sensorBroker),
                },
                parsed.GetValue(remove) ?? []
            );
            fleet.Write(change, parsed.InvocationConfiguration.Output);
            return ExitCode.Ok;
        });
        return verb;
    }
}
