using System.Text.RegularExpressions;
using FlameEdge.Testing;

namespace FlameEdge.Tests.Layering;

/// <summary>A library is a guest in its process. Only the places listed here may change something for all of it.</summary>
/// <remarks>A new place that another program can reach also needs a row in docs/csharp-hosting.md.</remarks>
public sealed class ProcessWideTests
{
    private static readonly string[] s_programs = ["FlameEdge.Agent", "FlameEdge.Agent.Torch", "FlameEdge.Cli", "FlameEdge.View"];

    // Each pattern with an example of what it finds, and the files or folders of libraries that may have it.
    private static readonly Dictionary<string, (string Pattern, string Example, string[] Places)> s_rules = new(StringComparer.Ordinal)
    {
        ["collections"] = (
            @"\bGC\.(Collect|WaitFor|TryStartNoGC|RefreshMemoryLimit|GetTotalMemory\((\w+: )?true)|\bGCSettings\.",
            "GC.Collect();",
            ["Files/HeapRoom.cs", "Agent/MemoryReturn.cs", "FlameEdge.Torch/TorchTrainer.cs"]
        ),
        ["the C library's heap"] = (
            @"malloc_trim|mallopt|\bFreedMemory\.",
            "FreedMemory.GiveBack();",
            ["Hosting/FreedMemory.cs", "Agent/MemoryReturn.cs"]
        ),
        ["environment"] = (
            @"SetEnvironmentVariable|""(set|put|unset)env""|SetCurrentDirectory|CurrentDirectory = |AppContext\.Set",
            """EntryPoint = "setenv",""",
            ["FlameEdge.Onnx/Telemetry.cs", "Native/TorchRuntime.cs"]
        ),
        ["threads"] = (
            @"ThreadPool\.Set|PriorityClass = |ProcessorAffinity = |""(setpriority|nice|setrlimit|sched_set\w+)""",
            "ThreadPool.SetMinThreads(8, 8);",
            []
        ),
        ["culture and encodings"] = (@"DefaultThreadCurrent|RegisterProvider", "Encoding.RegisterProvider(pages);", []),
        ["signals and handlers"] = (
            @"PosixSignalRegistration|""(signal|sigaction)""|\bAppDomain\.|UnobservedTaskException",
            "AppDomain.CurrentDomain.ProcessExit += Stop;",
            []
        ),
        ["console"] = (@"\bConsole\.", "Console.WriteLine(text);", ["Diagnostics/Utf8Console.cs"]),
        ["the end of the process"] = (
            @"Environment\.(Exit|FailFast)|GetCurrentProcess\(\)\.Kill",
            "Environment.ExitCode = 1;",
            ["Diagnostics/CrashPoint.cs", "Hosting/HostExit.cs"]
        ),
        ["umask"] = (@"""umask""", """EntryPoint = "umask")]""", ["Files/PrivateFiles.cs"]),
        ["other libraries' globals"] = (
            @"BsonMapper\.Global|UnsafeAccessorKind\.StaticField|DefaultProxy = |Regex\.CacheSize|Activity\.(Force)?Default",
            "BsonMapper.Global.EnumAsInteger = true;",
            ["FlameEdge.LiteDb/PageCache.cs"]
        ),
        ["calls for entry points"] = (
            @"OwnProcess\.Claim|Utf8Console\.|StartupPages\.|GiveBackRegularly\(\w+[.)]|PrivateFiles\.Keep(NewFiles)?\(|\.Converter = ",
            "using var process = OwnProcess.Claim();",
            []
        ),
    };

    private static readonly SourceLine[] s_lines =
    [
        .. SourceTree.Projects.Except(s_programs, StringComparer.Ordinal).SelectMany(static project => SourceTree.Lines(project)),
    ];

    public static TheoryData<string> Kinds => [.. s_rules.Keys];

    [Theory]
    [MemberData(nameof(Kinds))]
    public void A_library_leaves_this_to_the_program(string kind)
    {
        var (pattern, example, places) = s_rules[kind];
        var rule = new Regex(pattern, RegexOptions.ExplicitCapture, SourceTree.RegexBound);

        var found = s_lines.Where(line => rule.IsMatch(line.Text)).Select(static line => line.Place);

        Assert.Matches(rule, example);
        Assert.All(found, line => Assert.Contains(places, place => line.Contains(place, StringComparison.Ordinal)));
    }
}
