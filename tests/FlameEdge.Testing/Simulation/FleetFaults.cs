using FlameEdge.Channels;
using FlameEdge.Models;

namespace FlameEdge.Testing.Simulation;

/// <summary>Draws what goes wrong in a fleet from a seed, and takes all of it back at the end.</summary>
internal sealed class FleetFaults(SimulatedFleet fleet, int seed)
{
    private readonly PortableRandom _random = new((ulong)seed, 81);
    private readonly SimulatedStore _right = fleet.ControllerState;
    private readonly List<(SimulatedStore Controller, IReadOnlyList<Bulletin> Broker)> _backups = [];
    private int _wrongSettings;
    private Device? _lost;

    /// <summary>True if people go on answering while a setting changes what a row means.</summary>
    public bool HasAnswers { get; init; }

    /// <summary>What has happened, with its time.</summary>
    public List<string> Events { get; } = [];

    public bool HasRightController => fleet.ControllerState == _right;

    /// <summary>Backs up the controller and the broker. A later fault may restore either.</summary>
    public void BackUp() => _backups.Add((new(_right), fleet.Broker.Retained));

    /// <summary>Lets one thing go wrong or right again, and then some time pass.</summary>
    public async Task DisturbAsync()
    {
        BackUp();
        var device = Any(fleet.Devices);
        var backup = Next(_backups.Count);
        var (what, happen) = Any<(string, Func<Task>)>([
            ($"{device.Name} is stopped", device.StopAsync),
            ($"{device.Name} loses its power", device.SwitchOffAsync),
            ("all that is off starts", StartAllAsync),
            ("all lose their power, and the broker starts empty", CutPowerAsync),
            ("the controller is stopped", fleet.StopControllerAsync),
            ("an empty controller starts", () => fleet.ReplaceControllerAsync(new())),
            ($"the controller starts from backup {backup}", () => fleet.ReplaceControllerAsync(new(_backups[backup].Controller))),
            ("the right controller starts", () => fleet.ReplaceControllerAsync(_right)),
            ("the broker starts empty", () => RestartBrokerAsync([])),
            ($"the broker starts from backup {backup}", () => RestartBrokerAsync(_backups[backup].Broker)),
            ("a gateway with bad data joins", AddNewcomerAsync),
            ($"{device.Name} is away for three weeks", () => StayAwayAsync(device)),
            ($"{device.Name} is drained and switched off", () => DrainAsync(device)),
            ($"{device.Name} is configured", () => MisconfigureAsync(device)),
            ($"{fleet.Devices[0].Name} is configured", () => MisconfigureAsync(fleet.Devices[0])),
        ]);
        Note(what);
        await happen();
        fleet.Pass(TimeSpan.FromSeconds(Any([0, 4, 12, 40, 120])));
    }

    /// <summary>Restarts some programs with their own state, and waits until the controller answers.</summary>
    public async Task InterruptAsync()
    {
        var device = Any(fleet.Devices);
        var (what, happen) = Any<(string, Func<Task>)>([
            ($"{device.Name} loses its power for a moment", device.SwitchOffAsync),
            ("the controller restarts", fleet.StopControllerAsync),
            ("the broker starts empty", () => RestartBrokerAsync([])),
            ("all lose their power for a moment", SwitchAllOffAsync),
        ]);
        Note(what);
        await happen();
        await StartAllAsync();
        fleet.PassUntil(() => fleet.Status is not null);
    }

    /// <summary>The former controller returns for a while. Its successor runs meanwhile, or is stopped.</summary>
    public async Task ReturnFormerControllerAsync()
    {
        var isAlone = Next(2) == 0;
        Note(isAlone ? "the former controller returns while its successor is stopped" : "the former controller returns");
        await (isAlone ? fleet.StopControllerAsync() : Task.CompletedTask);
        await fleet.ReturnFormerControllerAsync(TimeSpan.FromSeconds(Any([4, 20, 60])));
        fleet.StartController();
        fleet.PassUntil(() => fleet.Status is not null);
    }

    /// <summary>Switches a gateway off until <see cref="HealAsync"/>.</summary>
    public Task LoseGatewayAsync()
    {
        _lost = Any(fleet.Devices);
        Note($"{_lost.Name} stays away");
        return _lost.SwitchOffAsync();
    }

    /// <summary>Brings back the right controller, the right settings and all gateways.</summary>
    public async Task HealAsync()
    {
        Note("the right controller and settings are back");
        await fleet.StopControllerAsync();
        fleet.ControllerState = _right;
        _lost = null;
        fleet.Configure("{}");
        foreach (var device in fleet.Devices)
        {
            await device.ConfigureAsync(new());
        }

        await StartAllAsync();
    }

    public void Note(string what) => Events.Add($"{fleet.Now:c} {what}");

    public int Next(int count) => (int)(_random.NextDouble() * count);

    public T Any<T>(IReadOnlyList<T> choices) => choices[Next(choices.Count)];

    private async Task StartAllAsync()
    {
        foreach (var device in fleet.Devices.Where(device => device != _lost).Append(null).OrderBy(_ => _random.NextDouble()).ToList())
        {
            if (device is null)
            {
                fleet.StartController();
            }
            else
            {
                await device.SwitchOnAsync();
            }

            fleet.Pass(Any([0, 1, 4]) * fleet.Tick);
        }
    }

    private async Task SwitchAllOffAsync()
    {
        await fleet.StopControllerAsync();
        foreach (var device in fleet.Devices)
        {
            await device.SwitchOffAsync();
        }

        fleet.RestartBroker([]);
    }

    private async Task CutPowerAsync()
    {
        await SwitchAllOffAsync();
        if (Next(2) == 0)
        {
            Note("the controller has lost its disk");
            fleet.ControllerState = new();
        }

        await StartAllAsync();
    }

    private Task RestartBrokerAsync(IReadOnlyList<Bulletin> retained)
    {
        fleet.RestartBroker(retained);
        return Task.CompletedTask;
    }

    private async Task AddNewcomerAsync()
    {
        var device = await fleet.AddAsync($"room-{fleet.Devices.Count}", settings: new() { HasBadFile = true, SecondField = "z" });
        device.Measure(20, 0);
    }

    // The others experience only a few moments of each week.
    private async Task StayAwayAsync(Device device)
    {
        await device.SwitchOffAsync();
        for (var week = 0; week < 3; week++)
        {
            fleet.Pass(SimulatedFleet.Step);
            fleet.Clock.Advance(TimeSpan.FromDays(7));
        }
    }

    private Task DrainAsync(Device device)
    {
        fleet.Configure($$"""{"draining":["{{device.Name}}"]}""");
        fleet.Pass(fleet.Tick);
        return device.SwitchOffAsync();
    }

    // Readings go on under a wrong setting, so a second one finds rows of two forms.
    private async Task MisconfigureAsync(Device device)
    {
        var now = device.Settings;
        var next =
            ++_wrongSettings > 2
                ? new()
                : Any([
                    now with
                    {
                        Dataset = "rom",
                    },
                    now with
                    {
                        SecondClass = "cl",
                    },
                    now with
                    {
                        SecondField = "z",
                    },
                    now with
                    {
                        Samples = now.Samples + 1,
                    },
                    now with
                    {
                        Capacity = 20,
                    },
                    now with
                    {
                        Capacity = 5000,
                    },
                ]);
        Note($"{next}");
        await device.ConfigureAsync(next);
        device.Measure(next.Capacity > 20 && device.IsOn ? 6 : 0, 0);
        if (HasAnswers && next is not { SecondField: "y", Samples: 1 })
        {
            await device.AnswerAsync(windows: 30);
        }
    }
}
