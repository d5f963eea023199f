using System.Collections.Concurrent;
using System.Runtime.CompilerServices;
using Microsoft.Extensions.Logging;

namespace FlameEdge.Testing;

/// <summary>Keeps what was logged at any level.</summary>
public sealed class TestLog : ILoggerFactory, ILoggerProvider
{
    private readonly ConcurrentQueue<(string Category, LogLevel Level, string Text)> _entries = [];

    /// <summary>All entries, in order.</summary>
    public IEnumerable<(string Category, LogLevel Level, string Text)> Entries => _entries;

    /// <summary>Their texts.</summary>
    public IEnumerable<string> Lines => _entries.Select(entry => entry.Text);

    /// <summary>The texts of errors and worse.</summary>
    public IEnumerable<string> Errors => _entries.Where(entry => entry.Level >= LogLevel.Error).Select(entry => entry.Text);

    /// <summary>The texts of warnings.</summary>
    public IEnumerable<string> Warnings => _entries.Where(entry => entry.Level == LogLevel.Warning).Select(entry => entry.Text);

    /// <summary>Waits for a line that fits.</summary>
    public Task UntilAsync(Func<string, bool> fits, [CallerArgumentExpression(nameof(fits))] string what = "") =>
        Eventually.HoldsAsync(() => Lines.Any(fits), ToString, what);

    public override string ToString() => string.Join('\n', Lines);

    public ILogger CreateLogger(string categoryName) => new Logger(this, categoryName);

    public void AddProvider(ILoggerProvider provider) => throw new NotSupportedException();

    public void Dispose()
    {
        // Tests read the lines after their host has ended.
    }

    private sealed class Logger(TestLog log, string category) : ILogger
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
        ) => log._entries.Enqueue((category, logLevel, formatter(state, exception)));
    }
}
