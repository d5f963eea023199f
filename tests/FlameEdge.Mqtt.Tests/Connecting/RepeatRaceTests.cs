using FlameEdge.Mqtt.Sessions;
using FlameEdge.Testing;
using FlameEdge.Waiting;
using Microsoft.Extensions.Logging;

namespace FlameEdge.Mqtt.Tests.Connecting;

/// <summary>
/// Peers ignore the heartbeat of a connection that was lost. If its repeat replaces the new one, they never see the agent again.
/// </summary>
public sealed class RepeatRaceTests
{
    [Theory]
    [InlineData("new", true)]
    [InlineData("new", false)]
    [InlineData("", true)]
    [InlineData("", false)]
    public async Task A_repeat_never_replaces_a_change_that_overtakes_it(string changed, bool isBeforePublishing)
    {
        await using var tasks = new TaskGroup(static error => Assert.Fail(error.Message));
        var originals = new RetainedOriginals();
        var retained = "will"u8.ToArray();
        var wanted = System.Text.Encoding.UTF8.GetBytes(changed);
        var isChanged = false;
        originals.Keep("topic", "old"u8.ToArray());
        var logger = new CallingLogger(isBeforePublishing ? Change : static () => { });
        var poster = new RetainedPoster(originals, PublishAsync, TimeProvider.System, logger, tasks);
        poster.Start();

        poster.Correct("topic", retained, isOwn: true);

        // The second repeat shows that the first one has ended.
        originals.Keep("last", [1]);
        poster.Repeat("last");
        await Eventually.HoldsAsync(() => originals.Find("last") is null);
        Assert.Equal(wanted, originals.Find("topic") ?? []);
        Assert.Equal(wanted, retained);

        void Change()
        {
            if (!isChanged)
            {
                isChanged = true;
                retained = wanted;
                originals.Keep("topic", wanted);
                originals.Drop(wanted.Length == 0 ? "topic" : "none");
            }
        }

        Task<bool> PublishAsync(string topic, byte[] payload, CancellationToken cancellationToken)
        {
            Change();
            retained = topic == "topic" ? payload : retained;
            originals.Drop(topic == "last" ? topic : "none");
            return Task.FromResult(true);
        }
    }

    private sealed class CallingLogger(Action logged) : ILogger
    {
        public IDisposable? BeginScope<TState>(TState state)
            where TState : notnull => null;

        public bool IsEnabled(LogLevel logLevel) => true;

        public void Log<TState>(
            LogLevel logLevel,
            EventId eventId,
            TState state,
            Exception? exception,
            Func<TState, Exception?, string> formatter
        ) => logged();
    }
}
