using System.Collections.Concurrent;
using FlameEdge.Testing;
using Microsoft.Extensions.Logging;

namespace FlameEdge.Mqtt.Tests;

/// <summary>Keeps what was logged, so that a test can say what it did not expect.</summary>
internal sealed class TestLog : ILoggerFactory, ILogger
{
    private readonly ConcurrentQueue<(LogLevel Level, string Text)> lines = [];

    public IEnumerable<string> Errors => lines.Where(line => line.Level >= LogLevel.Error).Select(line => line.Text);

    public IEnumerable<string> Warnings => lines.Where(line => line.Level == LogLevel.Warning).Select(line => line.Text);

    /// <summary>How many lines fit.</summary>
    public int Count(Func<string, bool> fits) => lines.Count(line => fits(line.Text));

    /// <summary>Waits until a line that fits has been logged.</summary>
    public Task UntilAsync(Func<string, bool> fits) =>
        Eventually.HoldsAsync(() => lines.Any(line => fits(line.Text)), () => string.Join('\n', lines.Select(static line => line.Text)));

    public ILogger CreateLogger(string categoryName) => this;

    public void AddProvider(ILoggerProvider provider)
    {
    }

    public IDisposable? BeginScope<TState>(TState state)
        where TState : notnull => null;

    public bool IsEnabled(LogLevel logLevel) => true;

    public void Log<TState>(LogLevel logLevel, EventId eventId, TState state, Exception? exception, Func<TState, Exception?, string> formatter) =>
        lines.Enqueue((logLevel, formatter(state, exception)));

    public void Dispose()
    {
    }
}
