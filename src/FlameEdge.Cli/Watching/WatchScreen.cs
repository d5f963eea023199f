using System.CommandLine;
using System.Globalization;
using FlameEdge.Cli.Live;

namespace FlameEdge.Cli.Watching;

/// <summary>The lines of <c>watch</c>. Safe for many threads.</summary>
/// <param name="streams">Where they go.</param>
/// <param name="time">The clock.</param>
internal sealed class WatchScreen(InvocationConfiguration streams, TimeProvider time)
{
    private readonly Lock _gate = new();

    public InvocationConfiguration Streams => streams;

    /// <summary>For logs.</summary>
    public TextWriter Error => streams.Error;

    public void Line(string text = "") => Write(output => output.WriteLine(text));

    /// <summary>A line with the time of day.</summary>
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
