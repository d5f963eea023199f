using FlameEdge.Scenarios.Fleet;
using FlameEdge.Testing;
using FlameEdge.Testing.Channels;

namespace FlameEdge.Scenarios.Released;

/// <summary>An empty broker, and programs whose date is shortly after the end of a release's programs.</summary>
internal sealed class ReleasedFleet(Mosquitto broker, PlainClient client, TimeProvider clock) : IAsyncDisposable
{
    private readonly TestOutput _output = new();
    private readonly List<BackgroundLoop> _programs = [];

    public PlainClient Client => client;

    public string Url => $"mqtt://127.0.0.1:{broker.Port}";

    public static async Task<ReleasedFleet> StartAsync(DateTimeOffset now)
    {
        var broker = await Mosquitto.StartAsync();
        var client = await PlainClient.ConnectAsync(broker.Port, "people", null);
        await client.SubscribeAsync("flameedge/#");
        return new(broker, client, new ShiftedClock { Ahead = now - TimeProvider.System.GetUtcNow() });
    }

    public void Start(params string[] arguments) =>
        _programs.Add(new(token => ClockedProgram.RunAsync([.. arguments, "--broker", Url], clock, _output, token)));

    /// <summary>Runs a command of the tool at the fleet's date, and returns its output.</summary>
    public async Task<string> RunAsync(params string[] arguments)
    {
        using var output = new TestOutput();
        var code = await ClockedProgram.RunAsync([.. arguments, "--broker", Url], clock, output, TestContext.Current.CancellationToken);
        Assert.True(code == ExitCode.Ok, $"{output}");
        return $"{output}";
    }

    /// <summary>Waits for a message that has all these parts. An apostrophe in a part stands for a double quote.</summary>
    public Task HearAsync(string topic, params string[] parts)
    {
        var texts = client
            .Heard.Where(message => message.Topic == $"flameedge/{topic}")
            .Select(static message => message.Text.Replace('"', '\'').Replace(@"\u00B0", "°", StringComparison.Ordinal));
        return Eventually.HoldsAsync(
            () => texts.Any(text => parts.All(part => text.Contains(part, StringComparison.Ordinal))),
            () => $"{texts.LastOrDefault()}\n{_output}",
            $"{string.Join(", ", parts)} on {topic}"
        );
    }

    public async ValueTask DisposeAsync()
    {
        await Task.WhenAll(_programs.Select(static program => program.DisposeAsync().AsTask()));
        await client.DisposeAsync();
        await broker.DisposeAsync();
    }
}
