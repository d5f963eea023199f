using System.Runtime.InteropServices;
using dnlib.DotNet;
using dnlib.DotNet.Emit;
using FlameEdge.Testing;
using SharpFuzz;
using Trace = SharpFuzz.Common.Trace;

namespace FlameEdge.Fuzzing.Running;

/// <summary>Makes the product's assemblies count the branches that they take, and looks into their code.</summary>
internal static unsafe class Instrumentation
{
    // SharpFuzz numbers the edges with 16 bits.
    private const int MapBytes = 1 << 16;
    private const int LongestWord = 32;

    // The decoders of pictures read the bytes of messages without bounds checks, so their branches guide the fuzzer too.
    private const string Decoders = "Sdcb.SimdCodecs";

    private static readonly string[] s_assemblies =
    [
        .. CoreAssemblies.Parts.Select(static part => $"{part}.dll"),
        "FlameEdge.Core.dll",
        "FlameEdge.Mqtt.dll",
        "FlameEdge.Onnx.dll",
        "FlameEdge.dll",
        .. Directory.EnumerateFiles(AppContext.BaseDirectory, $"{Decoders}*.dll").Select(static path => Path.GetFileName(path)),
    ];

    /// <summary>How often each edge was taken.</summary>
    public static Span<byte> Edges => new(Trace.SharedMem, MapBytes);

    /// <summary>Rewrites the assemblies in a copy of this program. Blocks that report their names are too slow for fuzzing.</summary>
    public static void Apply(string copy, bool namesBlocks)
    {
        Environment.SetEnvironmentVariable("SHARPFUZZ_ENABLE_ON_BRANCH_CALLBACK", namesBlocks ? "1" : null);
        foreach (var assembly in s_assemblies)
        {
            Fuzzer.Instrument(Path.Combine(copy, assembly), IsOurs, Options.Value);
        }
    }

    /// <summary>Must come before any instrumented code, which writes to the map without a check.</summary>
    public static void Begin()
    {
        Trace.SharedMem = (byte*)NativeMemory.AllocZeroed(MapBytes);
        Trace.OnBranch = static (_, _) => { };

        // Threads that run at the same time make edges that the code does not have.
        ThreadPool.SetMinThreads(1, 1);
        ThreadPool.SetMaxThreads(1, 1);
    }

    /// <summary>The instrumented blocks of each method of a parser.</summary>
    public static Dictionary<string, int> BlocksOf(Parser parser) =>
        MethodsOf(parser)
            .GroupBy(
                static method => method.FullName,
                static method => method.Body.Instructions.Count(EndsCounting),
                StringComparer.Ordinal
            )
            .ToDictionary(static method => method.Key, static method => method.Sum(), StringComparer.Ordinal);

    /// <summary>The keys and other short texts in the code of a parser. AFL++ cannot see what .NET compares a text with.</summary>
    public static IEnumerable<string> WordsOf(Parser parser) =>
        MethodsOf(parser)
            .SelectMany(static method => method.Body.Instructions)
            .Select(static instruction => instruction.Operand)
            .OfType<string>()
            .Where(static word => word.Length is > 0 and <= LongestWord)
            .Where(static word => word.All(static one => one is > ' ' and <= '~' and not ('"' or '\\')))
            .Distinct(StringComparer.Ordinal);

    // The reader of ONNX's protobuf is generated, and uses edges that our checks need.
    private static bool IsOurs(string type) =>
        type.StartsWith(Decoders, StringComparison.Ordinal)
        || (
            type.StartsWith("FlameEdge.", StringComparison.Ordinal) && !type.StartsWith("FlameEdge.Onnx.Format.", StringComparison.Ordinal)
        );

    private static bool EndsCounting(Instruction instruction) =>
        instruction.OpCode == OpCodes.Stsfld && instruction.Operand is IField field && field.Name == nameof(Trace.PrevLocation);

    private static IEnumerable<MethodDef> MethodsOf(Parser parser) =>
        s_assemblies
            .SelectMany(static assembly => ModuleDefMD.Load(Path.Combine(AppContext.BaseDirectory, assembly)).GetTypes())
            .Where(type => parser.Owns(type.FullName))
            .SelectMany(static type => type.Methods)
            .Where(static method => method.HasBody);
}
