using System.CommandLine;
using System.Globalization;
using FlameEdge.Diagnostics;

namespace FlameEdge.Cli.Watching;

/// <summary>Writes the console output of <c>watch</c>. Thread-safe.</summary>
internal sealed class WatchScreen(InvocationConfiguration streams, TimeProvider time)
{
    private readonly Lock _gate = new();

    public InvocationConfiguration Streams => streams;

    /// <summary>The stream for logs and warnings.</summary>
    public TextWriter Error => streams.Error;

    public void Line(string text = "") => Write(output => output.WriteLine(text));

    /// <summary>Writes a line that begins with the time of day.</summary>
    public void News(string text) => Line($"{time.GetLocalNow().ToString("HH:mm:ss", CultureInfo.InvariantCulture)}  {PlainText.Of(text)}");

    public void Warn(string text)
    {
        Error.WriteLine($"warning: {text}");
        Error.Flush();
    }

    /// <summary>Writes several lines without others between them.</summary>
    public void Write(Action<TextWriter> write)
    {
        lock (_gate)
        {
            write(streams.Output);
            streams.Output.Flush();
        }
    }
}
