using System.Text;
using FlameEdge.Diagnostics;
using Microsoft.Win32.SafeHandles;

namespace FlameEdge.Cli.Output;

/// <summary>Standard output for verbs that have no end of their own.</summary>
internal static class PipedOutput
{
    private const int StandardOutput = 1;
    private static readonly UTF8Encoding s_utf8 = new(encoderShouldEmitUTF8Identifier: false);

    /// <summary>The same output, but a write fails when the reader of a pipe has ended. The console's own writer ignores that, and the program would run on.</summary>
    public static TextWriter Of(TextWriter output)
    {
        if (PlainWriter.Unwrapped(output) != Console.Out || !Console.IsOutputRedirected || OperatingSystem.IsWindows())
        {
            return output;
        }

        // A file has a position that this process shares with others, and always takes what is written.
        var stream = new FileStream(new SafeFileHandle(StandardOutput, ownsHandle: false), FileAccess.Write, bufferSize: 0);
        return stream.CanSeek ? output : new PlainWriter(new StreamWriter(stream, s_utf8));
    }
}
