using System.Text;
using System.Text.Json;
using FlameEdge.Channels;
using FlameEdge.Mqtt;

namespace FlameEdge.View.Tests.Browsing;

/// <summary>Answers everybody who asks for a device's history.</summary>
internal sealed class RememberingAgent : IAsyncDisposable
{
    private readonly CancellationTokenSource _ended = new();
    private readonly Task _answering;

    public RememberingAgent(MqttSession session, string history)
        : this(session, _ => history) { }

    /// <summary>The answer depends on the command's words between <c>history</c> and the mark, such as <c>3600s brief</c>.</summary>
    public RememberingAgent(MqttSession session, Func<string, string> history) =>
        (Session, _answering) = (session, AnswerAsync(session, history, _ended.Token));

    public MqttSession Session { get; }

    public async ValueTask DisposeAsync()
    {
        await _ended.CancelAsync();
        await _answering;
        _ended.Dispose();
    }

    private static async Task AnswerAsync(MqttSession session, Func<string, string> history, CancellationToken cancellationToken)
    {
        try
        {
            await foreach (var message in session.Live.WatchAsync(session.Agent, [LiveKind.Command], cancellationToken))
            {
                if (Encoding.UTF8.GetString(message.Payload.Span).Split(' ') is ["history", .. var words, var mark])
                {
                    var content = history(string.Join(' ', words));
                    var answer = $$"""{"id":{{JsonSerializer.Serialize(mark)}},"part":1,"parts":1,{{content}}}""";
                    await session.Live.PostAsync(
                        message.Topic with
                        {
                            Kind = LiveKind.History,
                        },
                        Encoding.UTF8.GetBytes(answer),
                        cancellationToken
                    );
                }
            }
        }
        catch (Exception error) when (error is OperationCanceledException or ObjectDisposedException)
        {
            // The test is over.
        }
    }
}
