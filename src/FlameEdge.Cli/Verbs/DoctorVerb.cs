using System.CommandLine;
using System.Runtime.InteropServices;
using FlameEdge.Agent;
using FlameEdge.Channels;
using FlameEdge.Cli.Operating;
using FlameEdge.Cli.Searching;
using FlameEdge.Cli.Securing;
using FlameEdge.Client.Jobs;
using FlameEdge.Control.Fleet;
using FlameEdge.Diagnostics;
using FlameEdge.Models;
using FlameEdge.State;

namespace FlameEdge.Cli.Verbs;

/// <summary><c>doctor</c>: prints one line for each check, with a remedy for each problem.</summary>
internal static class DoctorVerb
{
    private const long LittleSpace = 1L << 30;

    public static Command Create(IReadOnlyList<IEngine> engines)
    {
        var verb = new Command("doctor", "Check this machine, the broker and the fleet, and suggest what to do about each problem.");
        var asking = new OperatorArguments(verb, isBrokerRequired: false, hasFormat: false);
        var folder = new Option<string>("--state")
        {
            Description = "state folder to check",
            DefaultValueFactory = _ => ".",
            HelpName = "DIR",
        };
        verb.Add(folder);
        var sensors = new SensorBrokerArguments(verb);
        verb.SetAction(
            async (parsed, cancellationToken) =>
            {
                // The option has a default, so its value is not null.
                List<Finding> found = [Engines(engines), State(parsed.GetValue(folder)!), Space(parsed.GetValue(folder)!), Clients()];
                found.Add(new(true, "version", $"FlameEdge {BuildVersion.Current}"));
                found.AddRange(LostStateFindings.In(parsed.GetValue(folder)!)); // The option has a default.
                found.AddRange(await SensorBrokerFindings.ReadAsync(sensors.Read(parsed), asking.Timeout(parsed), cancellationToken));
                if (asking.HasBroker(parsed))
                {
                    found.AddRange(await BrokerAsync(asking, parsed, cancellationToken));
                }
                else
                {
                    found.Add(new(true, "broker", "not asked; --broker URL checks one"));
                }

                found.AddRange(MemoryController.Findings());
                foreach (var finding in found)
                {
                    var mark =
                        finding.IsNote ? "note"
                        : finding.IsWell ? "ok  "
                        : "BAD ";
                    parsed.InvocationConfiguration.Output.WriteLine($"{mark} {finding.What}: {finding.Text}");
                }

                return found.OrderBy(finding => finding.IsOfList).FirstOrDefault(finding => !finding.IsWell)?.Code ?? ExitCode.Ok;
            }
        );
        return verb;
    }

    private static Finding Engines(IReadOnlyList<IEngine> engines)
    {
        try
        {
            return new(true, "engines", string.Join(", ", engines.Select(engine => $"{engine.Name} {engine.Version}")));
        }
        catch (DllNotFoundException error) when (OperatingSystem.IsWindows())
        {
            return new(false, "engines", error.Message.ReplaceLineEndings(" "), ExitCode.Internal);
        }
        catch (Exception error)
            when (error is DllNotFoundException or TypeInitializationException or BadImageFormatException or FlameEdgeException)
        {
            return new(
                false,
                "engines",
                $"a native library cannot be loaded: {error.Message.ReplaceLineEndings(" ")} Install the program for {RuntimeInformation.RuntimeIdentifier}.",
                ExitCode.Internal
            );
        }
    }

    private static Finding State(string folder)
    {
        var probe = Path.Combine(folder, $".doctor-{Environment.ProcessId}");
        try
        {
            Directory.CreateDirectory(folder);
            File.WriteAllText(probe, "probe");
            File.Delete(probe);
            return new(true, "state folder", $"{Path.GetFullPath(folder)} can be written");
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            DurableFile.TryDelete(probe);
            var why = DiskState.FaultOf(error) is { } fault
                ? $", because {fault}. {DiskState.RemedyOf(fault)}"
                : $" ({error.Message.ReplaceLineEndings(" ")}); give this user write access, or choose another with --state";
            return new(false, "state folder", $"{folder} cannot be written{why}", ExitCode.BadState);
        }
    }

    private static Finding Space(string folder)
    {
        var free = DiskState.Of(folder).FreeBytes;
        return free >= LittleSpace
            ? new(true, "disk", $"{free / 1e9:0.0} GB free")
            : new(
                false,
                "disk",
                $"only {free / 1e6:0} MB free; checkpoints of a job take two models each, so make room",
                ExitCode.BadState
            );
    }

    private static Finding Clients()
    {
        var isThere = (Environment.GetEnvironmentVariable("PATH") ?? "")
            .Split(Path.PathSeparator)
            .Any(folder => File.Exists(Path.Combine(folder, OperatingSystem.IsWindows() ? "mosquitto_sub.exe" : "mosquitto_sub")));
        return new(
            true,
            "mosquitto clients",
            isThere ? "here" : "absent, and not needed; `apt install mosquitto-clients` gives mosquitto_sub to look at topics with"
        );
    }

    private static async Task<IReadOnlyList<Finding>> BrokerAsync(
        OperatorArguments asking,
        ParseResult parsed,
        CancellationToken cancellationToken
    )
    {
        try
        {
            await using var session = await asking.ConnectAsync(parsed, cancellationToken);
            var notices = await session.ReadAsync([.. FleetReading.Topics, ProblemList.Topic], cancellationToken);
            var agents = FleetReading.Of(notices, session.Senders);
            var controller = notices.GetValueOrDefault(BulletinTopic.OfFleet(session.Controller, BulletinKind.Birth)) is { } birth
                ? FleetJson.Read(birth.Json.Span, FleetJson.Default.ControllerBirth)
                : null;
            var problems = await ProblemFindings.ReadAsync(session, controller, notices, cancellationToken);
            return
            [
                new(true, "broker", "reached"),
                await EchoAsync(session, asking.Timeout(parsed), cancellationToken),
                await RightsFinding.OfAsync(session.Session, asking.Timeout(parsed), cancellationToken),
                .. await ClusterFindings.ReadAsync(session.Session, agents.Select(static agent => agent.Birth), cancellationToken),
                .. problems,
                .. StandbyFindings.Of([.. notices.Values]),
                new(true, "agents", $"{agents.Count} have announced themselves"),
                new(true, "clocks", "may differ, because each program measures leases with its own clock"),
                .. await CertificateFindings.ReadAsync(session.Session, notices.Values, asking.Timeout(parsed), cancellationToken),
                .. LostStateFindings.Of(agents.Select(agent => agent.Birth)),
                .. SetAsideFindings.Of(agents),
                .. AlertFindings.Of(agents.Where(agent => agent.IsUp)),
                .. ConfigFindings.Of(agents.Where(agent => agent.IsUp)),
                .. TelemetryFindings.Of(agents.Where(agent => agent.IsUp).Select(agent => agent.Birth)),
                .. MonitorFindings.Of(agents.Where(agent => agent.IsUp).Select(agent => agent.Birth)),
                .. agents.Where(agent => agent.IsUp).SelectMany(agent => NotifyFindings.Of(agent.Birth.Agent, agent.Birth.Notify)),
                .. NotifyFindings.Of(session.Controller.Value, controller?.Notify),
            ];
        }
        catch (ChannelException error)
        {
            return [new(false, "broker", error.Message, ExitCode.BrokerUnreachable)];
        }
    }

    // Brokers also acknowledge messages that they drop. So only an echo proves the right to publish.
    private static async Task<Finding> EchoAsync(OperatorSession session, TimeSpan bound, CancellationToken cancellationToken)
    {
        var topic = BulletinTopic.OfFleet(session.Self, BulletinKind.Event);
        var reading = session.Bulletin.ReadAsync(topic, bound, cancellationToken);
        for (var tries = 0; tries < 5 && !reading.IsCompleted; tries++)
        {
            await session.Bulletin.PostAsync(topic, "{\"event\":\"doctor\"}"u8.ToArray(), cancellationToken);
            await Task.WhenAny(reading, Task.Delay(TimeSpan.FromMilliseconds(200), TimeProvider.System, cancellationToken));
        }

        return await reading is not null
            ? new(true, "rights", $"'{session.Self}' may write and read its own topics")
            : new(
                false,
                "rights",
                $"'{session.Self}' does not receive the test message on its own topic; "
                    + "give it the rights of docs/security.md, or name a user that has them with --name and --user",
                ExitCode.BrokerUnreachable
            );
    }
}
