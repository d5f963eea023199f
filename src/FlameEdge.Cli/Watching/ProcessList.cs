using System.Globalization;
using System.Runtime.InteropServices;
using System.Text;

namespace FlameEdge.Cli.Watching;

/// <summary>Removes a secret from the command line that Linux shows to all users of the machine.</summary>
internal static class ProcessList
{
    // The field arg_start of proc_pid_stat(5), counted from the one after the program's name.
    private const int ArgumentsField = 45;

    /// <summary>Overwrites each occurrence. The runtime has its own copy of the arguments.</summary>
    public static void Hide(string secret)
    {
        if (!OperatingSystem.IsLinux() || StartOfArguments() is not var (start, arguments))
        {
            return;
        }

        var bytes = Encoding.UTF8.GetBytes(secret);
        while (arguments.AsSpan().IndexOf(bytes) is >= 0 and var at)
        {
            arguments.AsSpan(at, bytes.Length).Fill((byte)'*');
            Marshal.Copy(arguments, at, start + at, bytes.Length);
        }
    }

    // Some sandboxes have no /proc, or report the address 0.
    private static (nint Start, byte[] Arguments)? StartOfArguments()
    {
        try
        {
            var stat = File.ReadAllText("/proc/self/stat");
            var field = stat[(stat.LastIndexOf(')') + 2)..].Split(' ').ElementAtOrDefault(ArgumentsField);
            return nuint.TryParse(field, CultureInfo.InvariantCulture, out var start) && start != 0
                ? ((nint)start, File.ReadAllBytes("/proc/self/cmdline"))
                : null;
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            return null;
        }
    }
}
