using FlameEdge.Diagnostics;
using Microsoft.Extensions.Logging;

namespace FlameEdge.Agent.Output;

/// <summary>
/// Writes each log entry as one line to standard error, so that standard output has only results. The default level is Warning.
/// </summary>
internal sealed class Loggers(TextWriter error) : ILoggerFactory
{
    /// <summary>The minimum level that is written. It may change at any time.</summary>
    public LogLevel MinLevel { get; set; } = LogLevel.Warning;

    /// <summary>A factory that writes to <paramref name="error"/>.</summary>
    public static ILoggerFactory ToError(TextWriter error) => new Loggers(error);

    public ILogger CreateLogger(string categoryName) => new LineLogger(this, error);

    public void AddProvider(ILoggerProvider provider)
    {
        // A command-line tool needs no further providers.
    }

    public void Dispose()
    {
        // The stream belongs to the caller.
    }

    private sealed class LineLogger(Loggers factory, TextWriter error) : ILogger
    {
        public IDisposable? BeginScope<TState>(TState state)
            where TState : notnull => null;

        public bool IsEnabled(LogLevel logLevel) => logLevel >= factory.MinLevel && logLevel != LogLevel.None;

        public void Log<TState>(
            LogLevel logLevel,
            EventId eventId,
            TState state,
            Exception? exception,
            Func<TState, Exception?, string> formatter
        )
        {
            if (IsEnabled(logLevel))
            {
                lock (error)
                {
                    error.WriteLine(
                        $"{logLevel.ToString().ToLowerInvariant()}: {Passwords.Hide(formatter(state, exception).ReplaceLineEndings(" "))}"
                    );
                    error.Flush();
                }
            }
        }
    }
}
