using System.CommandLine;
using System.Security.Cryptography;
using FlameEdge.Agent;
using FlameEdge.Agent.Verbs;
using FlameEdge.Control.Profiles;
using FlameEdge.Diagnostics;
using FlameEdge.Mqtt;

namespace FlameEdge.Cli.Verbs;

/// <summary><c>sensor simulate</c>: publishes the messages of simulated sensors, so that telemetry can be tried without hardware.</summary>
internal static class SensorSimulateVerb
{
    private const double MachineDwell = 4;
    private const double HouseholdDwell = 6 * 3600;

    // A timer of .NET runs for at most 49.7 days.
    private const double MaxSeconds = 4_294_967;

    public static Command Create()
    {
        var profile = new Argument<string>("PROFILE")
        {
            Description = "profile of a kind of sensor: its folder, such as firmware-profiles/esp32, or its profile.json",
        };
        var broker = new Option<BrokerList?>("--broker")
        {
            Description = "address of the broker, such as mqtt://host:port",
            Required = true,
            HelpName = "URL",
            CustomParser = RunOptionChecks.Brokers,
        };
        var device = new Option<string[]>("--device")
        {
            Description = "name of a device in its topics; can be given several times",
            HelpName = "NAME",
            DefaultValueFactory = _ => ["sensor-1"],
        };
        var seed = new Option<ulong>("--seed")
        {
            Description = "seed of the simulated machines; another seed gives other machines",
            HelpName = "N",
            DefaultValueFactory = _ => 1,
        };
        var state = StateOption();
        var dwell = DwellOption();
        var speed = SpeedOption();
        var duration = DurationOption();
        state.AcceptOnlyFromAmong([.. SensorSimulator.KnownStates.Union(SensorSimulator.RefrigeratorStates)]);
        var verb = new Command("simulate", "Publish the messages of simulated sensors.")
        {
            profile,
            broker,
            device,
            seed,
            state,
            dwell,
            speed,
            duration,
        };
        verb.SetAction(
            async (parsed, cancellationToken) =>
            {
                var path = parsed.GetValue(profile)!; // The argument is required.
                var contract = SensorProfile.Read(Directory.Exists(path) ? Path.Combine(path, "profile.json") : path);
                var lasting = parsed.GetValue(dwell) ?? (contract.Telemetry.IntervalSeconds is null ? MachineDwell : HouseholdDwell);
                var states = StatesOf(contract, parsed.GetValue(state) ?? []);
                var sensors = parsed
                    .GetValue(device)!
                    .Select((name, index) => new SensorSimulator(contract, name, parsed.GetValue(seed) + (ulong)index, states, lasting))
                    .ToList(); // The option has a default.
                await PublishAsync(
                    parsed.GetValue(broker)!,
                    sensors,
                    parsed.GetValue(speed),
                    parsed.GetValue(duration) is { } seconds ? TimeSpan.FromSeconds(seconds) : Timeout.InfiniteTimeSpan,
                    parsed.InvocationConfiguration.Output,
                    cancellationToken
                ); // The broker is required.
                return ExitCode.Ok;
            }
        );
        return verb;
    }

    private static Option<string[]> StateOption() =>
        new("--state")
        {
            Description =
                "state that the devices show; can be given several times. Machines: "
                + $"{string.Join(", ", SensorSimulator.KnownStates)}, by default all; household devices: "
                + $"{string.Join(" or ", SensorSimulator.RefrigeratorStates)}, by default the first",
            HelpName = "NAME",
        };

    private static Option<double?> DwellOption() =>
        new("--dwell")
        {
            Description = "seconds that each state lasts, in the sensors' own time; by default 4, for household devices 21600",
            HelpName = "S",
            CustomParser = argument => RunOptionChecks.Number(0.001, 86_400)(argument),
        };

    private static Option<double> SpeedOption() =>
        new("--speed")
        {
            Description = "speed compared with real time, 0.01 to 1000",
            HelpName = "X",
            DefaultValueFactory = _ => 1,
            CustomParser = RunOptionChecks.Number(0.01, 1000),
        };

    private static Option<double?> DurationOption() =>
        new("--for")
        {
            Description = "seconds from the first message until the command ends, in real time; by default it runs until you press Ctrl+C",
            HelpName = "S",
            CustomParser = argument => RunOptionChecks.Number(0.001, MaxSeconds)(argument),
        };

    // A machine publishes its state on its label topic. A household device has no such topic.
    private static IReadOnlyList<string> StatesOf(SensorProfile profile, string[] wanted)
    {
        var known = SensorSimulator.StatesOf(profile);
        return wanted switch
        {
            [] => profile.Telemetry.IntervalSeconds is null ? known : [known[0]],
            _ when Array.Find(wanted, name => !known.Contains(name)) is { } unknown => throw new TopologyException(
                $"--state {unknown}: {profile.Name} cannot show this; choose from {string.Join(", ", known)}"
            ),
            _ => wanted,
        };
    }

    private static async Task PublishAsync(
        BrokerList broker,
        List<SensorSimulator> sensors,
        double speed,
        TimeSpan duration,
        TextWriter output,
        CancellationToken cancellationToken
    )
    {
        // Use a unique name, because users start one simulator for each machine.
        var name = $"sensor-simulator-{Convert.ToHexStringLower(RandomNumberGenerator.GetBytes(4))}";
        MqttOptions options = new()
        {
            Brokers = broker,
            IsVisit = true,
            SessionExpiry = TimeSpan.Zero,
        };
        await using var session = await MqttSession.ConnectAsync(options, new(name), cancellationToken: cancellationToken);
        var period = TimeSpan.FromTicks(Math.Max(1, (sensors[0].Period / speed).Ticks));

        // A timer ticks at most once a millisecond, so shorter periods share a tick.
        var steps = (int)Math.Ceiling(TimeSpan.FromMilliseconds(1) / period);
        using var clock = new PeriodicTimer(period * steps, TimeProvider.System);
        var length = period.TotalSeconds < 10 ? $"{period.TotalMilliseconds:0.#} ms" : $"{period.TotalSeconds:0.#} s";
        output.WriteLine($"{sensors.Count} sensors publish {(sensors[0].ReportsChanges ? "at most " : string.Empty)}every {length}");
        await PublishStepsAsync(session, sensors, steps, cancellationToken);

        // The time counts from here, so that a slow connection does not use it up.
        using var ending = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        ending.CancelAfter(duration);
        try
        {
            while (await clock.WaitForNextTickAsync(ending.Token))
            {
                await PublishStepsAsync(session, sensors, steps, ending.Token);
            }
        }
        catch (OperationCanceledException) when (!cancellationToken.IsCancellationRequested)
        {
            // The time of --for has passed.
        }
    }

    private static async Task PublishStepsAsync(
        MqttSession session,
        List<SensorSimulator> sensors,
        int steps,
        CancellationToken cancellationToken
    )
    {
        foreach (var message in Enumerable.Range(0, steps).SelectMany(_ => sensors).SelectMany(static sensor => sensor.Next()))
        {
            await session.PublishAsync(message.Topic, message.Payload, message.IsRetained, cancellationToken);
        }
    }
}
