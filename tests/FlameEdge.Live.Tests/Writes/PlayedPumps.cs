using FlameEdge.State;

namespace FlameEdge.Tests.Live.Writes;

/// <summary>Sound pumps that send one after the other, as those of <c>./test long service-figures</c> do.</summary>
/// <remarks>Each second gives a sign of life. Only two in a minute make a window, because the history keeps only one.</remarks>
internal sealed class PlayedPumps(int count, IStateStore state)
{
    private readonly Random _random = new(1);
    private readonly string[] _names = [.. Enumerable.Range(1, count).Select(static number => $"pump-{number}")];

    public PlayedAgent Agent { get; } =
        new(
            new()
            {
                Name = "pump",
                Filter = "hall/+/data",
                DeviceLevel = 1,
                Fields = ["amps", "bar", "heat"],
                Features = ["mean", "std"],
                Window = new() { Samples = 2 },
            },
            new() { Dataset = "pump" },
            state: state
        );

    public async Task PlayAsync(TimeSpan length)
    {
        for (var second = 0; second < length.TotalSeconds; second++)
        {
            if (second % 30 == 0)
            {
                await SendAsync();
            }
            else
            {
                Array.ForEach(_names, name => Agent.Monitor.NoteMessage(name, new(0b111, 0)));
                Agent.Time.Advance(TimeSpan.FromSeconds(1));
            }

            await (second % 15 == 0 ? Agent.TurnAsync() : Task.CompletedTask);
            await (second % 60 == 0 ? Agent.SaveAsync() : Task.CompletedTask);
        }
    }

    private async Task SendAsync()
    {
        foreach (var name in _names)
        {
            Agent.Send($"hall/{name}/data", Reading());
            Agent.Send($"hall/{name}/data", Reading());
            await Agent.TurnFreshAsync();
            Agent.Time.Advance(TimeSpan.FromSeconds(1) / count);
        }
    }

    private string Reading() =>
        $$"""{"amps":{{_random.Next(200, 220)}},"bar":{{_random.Next(50, 59)}},"heat":{{_random.Next(600, 630)}}}""";
}
