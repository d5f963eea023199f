using System.Reflection;
using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;
using System.Runtime.Intrinsics.X86;

namespace FlameEdge.Agent;

/// <summary>Replaces the plain native program by its build for AVX2, if that file is beside it and the processor can run it.</summary>
/// <remarks>The choice is made at each start, so one image or disk fits every x64 processor. The process keeps its id.</remarks>
internal static partial class VectorBuild
{
    private const string Suffix = "-avx2";
    private const string ProcessorFile = "/proc/cpuinfo";

    // The plain build passes its version in this variable. If the AVX2 build has another version, it sets the variable to Refused and
    // starts the plain build again.
    private const string VersionVariable = "FLAME_EDGE_PLAIN_VERSION";
    private const string Refused = "refused";

    // The flags of x86-64-v3, by the kernel's names. Unlike CPUID, the kernel omits features that it has switched off.
    private static readonly string[] s_needed = ["avx", "avx2", "bmi1", "bmi2", "f16c", "fma", "abm", "movbe", "xsave"];

    private static string Version =>
        typeof(VectorBuild).Assembly.GetCustomAttribute<AssemblyInformationalVersionAttribute>()?.InformationalVersion ?? "";

    /// <summary>
    /// Switches to the right build, and does not return if that build starts. If the switch fails, the reason goes to standard error.
    /// </summary>
    public static void Start(string[] arguments)
    {
        if (RuntimeFeature.IsDynamicCodeSupported || !X86Base.X64.IsSupported || !OperatingSystem.IsLinux())
        {
            return;
        }

        var self = Environment.ProcessPath ?? "";
        var plainVersion = Environment.GetEnvironmentVariable(VersionVariable);
        if (!Avx2.IsSupported && plainVersion != Refused && File.Exists(self + Suffix) && CanRunHere())
        {
            Replace(self + Suffix, arguments, Version);
        }
        else if (self.EndsWith(Suffix, StringComparison.Ordinal) && plainVersion is not null && plainVersion != Version)
        {
            // An update has replaced only one of the two files.
            Console.Error.WriteLine($"{self} has version {Version}, not {plainVersion}, so the slower plain build runs. Copy both files.");
            Replace(self[..^Suffix.Length], arguments, Refused);
        }
    }

    /// <summary>True if the first processor in these lines of <c>/proc/cpuinfo</c> has all instructions of the build for AVX2.</summary>
    public static bool CanRunOn(IEnumerable<string> processorLines)
    {
        var flags = processorLines.FirstOrDefault(static line => line.StartsWith("flags", StringComparison.Ordinal)) ?? "";
        return !s_needed.Except(flags.Split(' '), StringComparer.Ordinal).Any();
    }

    private static bool CanRunHere()
    {
        try
        {
            return CanRunOn(File.ReadLines(ProcessorFile));
        }
        catch (Exception exception) when (exception is IOException or UnauthorizedAccessException)
        {
            Console.Error.WriteLine($"{ProcessorFile} cannot be read, so the slower plain build runs: {exception.Message}");
            return false;
        }
    }

    private static void Replace(string program, string[] arguments, string version)
    {
        _ = SetVariable(VersionVariable, version, overwrite: 1);
        _ = Execute(program, [Environment.GetCommandLineArgs()[0], .. arguments, null]);
        Console.Error.WriteLine($"{program} does not start, so {Environment.ProcessPath} runs: {Marshal.GetLastPInvokeErrorMessage()}");
    }

    [LibraryImport("libc", EntryPoint = "setenv", StringMarshalling = StringMarshalling.Utf8)]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static partial int SetVariable(string name, string value, int overwrite);

    [LibraryImport("libc", EntryPoint = "execv", StringMarshalling = StringMarshalling.Utf8, SetLastError = true)]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static partial int Execute(string program, string?[] arguments);
}
