using FlameEdge.Agent;

namespace FlameEdge.Testing;

/// <summary>An agent within this process, until it is stopped.</summary>
public sealed class JoinedAgent : IAsyncDisposable
{
    private readonly CancellationTokenSource _stopping = new();
    private readonly Task _running;

    public JoinedAgent(string name, string broker, string state, string data, TextWriter output, params string[] more)
    {
        string[] arguments = ["serve", "--name", name, "--broker", broker, "--state", state, "--data", data, .. more];
        _running = AgentHost.RunAsync(arguments, null, null, output, output, _stopping.Token);
    }

    public async Task StopAsync()
    {
        await _stopping.CancelAsync();
        await _running;
    }

    public async ValueTask DisposeAsync()
    {
        await StopAsync();
        _stopping.Dispose();
    }
}
