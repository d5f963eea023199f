using Microsoft.Extensions.Logging;

namespace FlameEdge.Benchmarks.Lines;

/// <summary>Counts the connections that sessions report as lost, and writes each to the error stream.</summary>
internal sealed class LossCounter : ILoggerFactory, ILogger
{
    private int _losses;

    public int Losses => Volatile.Read(ref _losses);

    public ILogger CreateLogger(string categoryName) => this;

    public void AddProvider(ILoggerProvider provider)
    {
        // It is its own.
    }

    public IDisposable? BeginScope<TState>(TState state)
        where TState : notnull => null;

    public bool IsEnabled(LogLevel logLevel) => logLevel >= LogLevel.Warning;

    public void Log<TState>(
        LogLevel logLevel,
        EventId eventId,
        TState state,
        Exception? exception,
        Func<TState, Exception?, string> formatter
    )
    {
        if (formatter(state, exception) is var line && line.Contains("was lost", StringComparison.Ordinal))
        {
            Interlocked.Increment(ref _losses);
            Console.Error.WriteLine(line);
        }
    }

    public void Dispose()
    {
        // Nothing to free.
    }
}
