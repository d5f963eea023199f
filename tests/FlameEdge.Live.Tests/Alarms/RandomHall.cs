using FlameEdge.Models;
using FlameEdge.Tests.Live.Devices;

namespace FlameEdge.Tests.Live.Alarms;

/// <summary>Three days of four devices whose faults often come together, so that the alarms of the whole dataset occur.</summary>
internal sealed class RandomHall(ulong seed)
{
    private const int Steps = 3 * 72;
    private static readonly string[] s_devices = ["a", "b", "c", "d"];
    private static readonly string[] s_commands = ["acknowledge", "acknowledge seen", "pause 1h", "test", "forget", "name Press", "name"];
    private static readonly TimeSpan s_step = (20 * PlayedPlant.Minute) + TimeSpan.FromMilliseconds(137);

    private readonly PortableRandom _random = new(seed);
    private readonly Dictionary<string, RandomHistory.Fault> _faults = [];

    public PlayedAgent Agent { get; } =
        PlayedPlant.Of(
            $"{PlayedPlant.Measuring("'celsius','damp','level'")},'states':['leak'],'classes':['cold','warm']",
            "'silentAfter':'50m','limits':[{'field':'level','above':80}],'alarm':{'when':{'leak':[true]},'acceptAfter':'6h'}",
            static () => new PlayedRoom.Thermostat()
        );

    public async Task PlayAsync(Action afterStep)
    {
        for (var step = 0; step < Steps; step++)
        {
            if (step > 0 && _random.Below(5) == 0)
            {
                await DisturbAsync();
            }

            await Agent.PlayAsync(s_step, s_step, () => Array.ForEach(s_devices, Send));
            afterStep();
        }
    }

    private void Send(string device)
    {
        if (!Has(RandomHistory.Fault.Silent))
        {
            var celsius = (Has(RandomHistory.Fault.Warm) ? 20 : 4) + _random.NextDouble();
            var damp = Has(RandomHistory.Fault.DeadProbe) ? double.NaN : (Has(RandomHistory.Fault.Damp) ? 900 : 60) + _random.NextDouble();
            var level = (Has(RandomHistory.Fault.Overfull) ? 81 : 78) + _random.NextDouble();
            Agent.Say($"'celsius':{celsius},'damp':{damp},'level':{level},'leak':'{Has(RandomHistory.Fault.Leak)}'", device);
        }

        bool Has(RandomHistory.Fault fault) => _faults.TryGetValue(device, out var present) && present == fault;
    }

    private async Task DisturbAsync()
    {
        var device = s_devices[_random.Below(s_devices.Length)];
        var level = _random.Below(3) == 0 ? "all" : device;
        var fault = (RandomHistory.Fault)_random.Below(6);
        switch (_random.Below(14))
        {
            case 0:
                await Agent.RestartAsync();
                break;
            case 1:
                await Agent.StartAsync();
                break;
            case 2:
                Agent.Monitor.Impair(_random.Below(2) == 0 ? "its messages cannot be read" : null);
                break;
            case 3:
                Agent.Monitor.Requests.Answer(level, _random.Below(2) == 0 ? "usual" : "warm");
                break;
            case < 7:
                Agent.Monitor.Requests.Command(level, s_commands[_random.Below(s_commands.Length)]);
                break;
            case < 9:
                _faults.Clear();
                break;
            case < 11:
                _faults[device] = fault;
                break;
            default:
                Array.ForEach([.. s_devices.Where(one => one != level)], one => _faults[one] = fault);
                break;
        }
    }
}
