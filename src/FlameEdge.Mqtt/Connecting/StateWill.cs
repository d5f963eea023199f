using System.Text;
using FlameEdge.Diagnostics;
using FlameEdge.Topology;
using FlameEdge.Waiting;

namespace FlameEdge.Mqtt.Connecting;

/// <summary>
/// The last will of an agent's second connection, with which the broker publishes the state <c>lost</c>. The agent publishes its own state
/// again after reconnecting.
/// </summary>
/// <param name="postAgain">Publishes the agent's own state, if it has one.</param>
/// <param name="tasks">Runs the publishing and reports its failures.</param>
internal sealed class StateWill(AgentId agent, Func<CancellationToken, Task> postAgain, TimeProvider time, TaskGroup tasks)
{
    // A broker may notice the end of the former connection only after it has accepted the new one, and post the will then.
    private static readonly TimeSpan s_onceMore = TimeSpan.FromSeconds(5);

    private readonly Wakeup _connected = new();
    private Task? _posting;

    /// <summary>The will's message. Readers treat incarnation 0 as older than any state that the agent publishes itself.</summary>
    public byte[] Message { get; } = Encoding.UTF8.GetBytes($$"""{"agent":"{{agent}}","incarnation":0,"state":"lost"}""");

    /// <summary>Called when the connection is usable again.</summary>
    public void Connected()
    {
        _posting ??= tasks.Start(RunAsync);
        PostAgain();
    }

    /// <summary>Publishes the agent's state again, because the broker may have published the will.</summary>
    public void PostAgain() => _connected.Send();

    private async Task RunAsync(CancellationToken stopping)
    {
        while (true)
        {
            await _connected.WaitAsync(stopping);

            // The group reports a failure, and the loop continues.
            await tasks.Start(PostTwiceAsync);
        }
    }

    private async Task PostTwiceAsync(CancellationToken stopping)
    {
        try
        {
            await postAgain(stopping);
            await Task.Delay(s_onceMore, time, stopping);
            await postAgain(stopping);
        }
        catch (ChannelException)
        {
            // The broker refuses the state, which the link logs. The next connection tries again.
        }
    }
}
