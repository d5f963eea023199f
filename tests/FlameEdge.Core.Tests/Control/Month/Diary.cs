using FlameEdge.Control.Jobs;
using FlameEdge.Testing.Simulation;

namespace FlameEdge.Tests.Control.Month;

/// <summary>What happens to the devices and when, and whether the job's state tells it in time.</summary>
internal sealed class Diary(SimulatedFleet month)
{
    // Plus the steps in which the clock goes on.
    private static readonly TimeSpan s_notice = TimeSpan.FromSeconds(60);
    private readonly PriorityQueue<Func<Task>, TimeSpan> _events = new();
    private readonly Dictionary<string, TimeSpan> _gone = [];
    private readonly Dictionary<string, TimeSpan> _back = [];
    private readonly HashSet<string> _ended = [];
    private readonly List<(TimeSpan At, int There)> _attendance = [];

    public void At(TimeSpan time, Func<Task> happens) => _events.Enqueue(happens, time);

    /// <summary>A device is away for a while, unless it is already.</summary>
    public void Away(string name, TimeSpan from, TimeSpan length) => At(from, async () =>
        {
            if (!_gone.ContainsKey(name) && !_ended.Contains(name))
            {
                await Find(name).SwitchOffAsync();
                _gone[name] = month.Now;
                At(month.Now + length, async () =>
                {
                    if (_gone.Remove(name))
                    {
                        await Find(name).SwitchOnAsync();
                        _back[name] = month.Now;
                    }
                });
            }
        });

    /// <summary>A device that takes another's place must learn soon.</summary>
    public void RequireWork(Device device)
    {
        month.Pass(TimeSpan.FromMinutes(5));
        Assert.True(device.IsWorking, $"{device.Name} does not work at {month.Now}");
    }

    /// <summary>A device that never returns.</summary>
    public async Task<Device> EndAsync(string name)
    {
        _ended.Add(name);
        if (!_gone.Remove(name))
        {
            await Find(name).SwitchOffAsync();
        }

        return Find(name);
    }

    /// <summary>Lets all happen until the job is over.</summary>
    public async Task LiveAsync(TimeSpan longest)
    {
        while (month.Status is not { State: JobPhase.Completed } && month.Now < longest)
        {
            while (_events.TryPeek(out var happens, out var time) && time <= month.Now)
            {
                _events.Dequeue();
                await happens();
            }

            month.Pass(SimulatedFleet.Step);
            Look();
        }
    }

    /// <summary>Each time enough devices have been there for so long, a round must have ended.</summary>
    public void RequireProgress(TimeSpan within)
    {
        var ends = month.Rounds.Select(round => round.At).ToList();
        var since = TimeSpan.Zero;
        foreach (var (at, there) in _attendance)
        {
            if (there < 6)
            {
                since = at;
            }

            var last = ends.LastOrDefault(end => end <= at, TimeSpan.Zero);
            Assert.True(
                at - (last > since ? last : since) <= within,
                $"no round ended in the {within.TotalHours} hours before {at}, though {there} devices were there"
            );
        }
    }

    private void Look()
    {
        _attendance.Add((month.Now, month.Devices.Count(device => device.IsOn)));
        if (month.Status is not { State: JobPhase.Running or JobPhase.Waiting } status)
        {
            Assert.True(month.Status?.State is not JobPhase.Failed, $"the job failed at {month.Now}: {month.Status?.Reason}");
            return;
        }

        var missing = status.Missing?.Select(worker => worker.Agent).ToHashSet() ?? [];
        foreach (var (name, since) in _gone.Where(absence => month.Now - absence.Value >= s_notice && status.MissingCount <= 10))
        {
            Assert.True(missing.Contains(name), $"{name} is away since {since}, and the job's state does not say so at {month.Now}");
        }

        foreach (var (name, since) in _back.Where(arrival => month.Now - arrival.Value >= s_notice).ToList())
        {
            Assert.True(
                _gone.ContainsKey(name) || _ended.Contains(name) || !missing.Contains(name),
                $"{name} is back since {since}, and the job's state misses it at {month.Now}"
            );
            _back.Remove(name);
        }
    }

    private Device Find(string name) => month.Devices.Last(device => device.Name == name);
}
