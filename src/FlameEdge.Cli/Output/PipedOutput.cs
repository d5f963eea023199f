using System.Text;
using FlameEdge.Diagnostics;
using Microsoft.Win32.SafeHandles;

namespace FlameEdge.Cli.Output;

/// <summary>Standard output for verbs that run until they are stopped.</summary>
internal static class PipedOutput
{
    private const int StandardOutput = 1;
    private static readonly UTF8Encoding s_utf8 = new(encoderShouldEmitUTF8Identifier: false);

    /// <summary>
    /// Wraps the output so that a write fails when a pipe's reader has ended. The console's own writer ignores that, and the program would
    /// keep running.
    /// </summary>
    public static TextWriter Of(TextWriter output)
    {
        if (PlainWriter.Unwrapped(output) != Console.Out || !Console.IsOutputRedirected || OperatingSystem.IsWindows())
        {
            return output;
        }

        // A file keeps the console's writer, because its position is shared with other processes and it has no reader that can end.
        var stream = new FileStream(new SafeFileHandle(StandardOutput, ownsHandle: false), FileAccess.Write, bufferSize: 0);
        return stream.CanSeek ? output : new PlainWriter(new StreamWriter(stream, s_utf8));
    }
}
