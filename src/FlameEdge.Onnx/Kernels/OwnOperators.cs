using System.Runtime.InteropServices;
using Microsoft.ML.OnnxRuntime;

namespace FlameEdge.Onnx.Kernels;

/// <summary>Registers our own operators with ONNX Runtime. Only graphs in memory contain them; no exported model does.</summary>
/// <remarks>Every kernel gives the same bits with any width of vectors, so the builds of the agent agree.</remarks>
internal static unsafe class OwnOperators
{
    /// <summary>The ONNX domain of these operators.</summary>
    public const string Domain = "flameedge";

    // The runtime's OrtCustomOp is a version and a table of functions. Our own two entries follow far behind its last function.
    private const int NameSlot = 62;
    private const int IndexSlot = 63;

    private static readonly OwnOperator[] s_all =
    [
        ReluGradient.Operator,
        BatchNorm.Forward,
        BatchNorm.Backward,
        ConvWeightGradient.Operator,
        Depthwise.Forward,
        Depthwise.OfInput,
        Depthwise.OfWeights,
        WindowColumns.Unfold,
        WindowColumns.Fold,
        GeluGradient.Operator,
        RowGradients.OfBias,
        RowGradients.OfLayerNorm,
        RowGradients.OfSoftmax,
        SeededDraw.Operator,
        TreeSums.Operator,
    ];

    private static readonly Lazy<nint> s_domain = new(static () =>
        OrtApi.CreateDomain(Marshal.StringToCoTaskMemUTF8(Domain), s_all.Select(Describe))
    );

    /// <summary>Lets sessions with these options run the operators.</summary>
    public static void AddTo(SessionOptions options) => OrtApi.AddDomain(options.DangerousGetHandle(), s_domain.Value);

    // Sessions refer to the description for as long as the process lives.
    private static nint Describe(OwnOperator one, int index)
    {
        var slots = (nint*)NativeMemory.AllocZeroed(IndexSlot + 1, (nuint)sizeof(nint));
        *(uint*)slots = OrtApi.Version;
        slots[2] = (nint)(delegate* unmanaged<nint*, nint>)&NameOf;
        slots[3] = (nint)(delegate* unmanaged<nint*, nint>)&NoProvider;
        slots[4] = slots[6] = (nint)(delegate* unmanaged<nint*, nuint, int>)&Float32;
        slots[5] = (nint)(delegate* unmanaged<nint*, nuint>)&InputCount;
        slots[7] = (nint)(delegate* unmanaged<nint*, nuint>)&OutputCount;
        slots[9] = (nint)(delegate* unmanaged<nint, void>)&Close;
        slots[10] = slots[11] = slots[12] = (nint)(delegate* unmanaged<nint*, nuint, int>)&RequiredAndInMainMemory;
        slots[17] = (nint)(delegate* unmanaged<nint*, nint, nint, nint*, nint>)&Open;
        slots[18] = (nint)(delegate* unmanaged<nint, nint, nint>)&Compute;
        slots[NameSlot] = Marshal.StringToCoTaskMemUTF8(one.Name);
        slots[IndexSlot] = index;
        return (nint)slots;
    }

    [UnmanagedCallersOnly]
    private static nint NameOf(nint* slots) => slots[NameSlot];

    [UnmanagedCallersOnly]
    private static nint NoProvider(nint* slots) => 0;

    [UnmanagedCallersOnly]
    private static int Float32(nint* slots, nuint index) => 1;

    [UnmanagedCallersOnly]
    private static int RequiredAndInMainMemory(nint* slots, nuint index) => 0;

    [UnmanagedCallersOnly]
    private static nuint InputCount(nint* slots) => (nuint)s_all[slots[IndexSlot]].Inputs;

    [UnmanagedCallersOnly]
    private static nuint OutputCount(nint* slots) => (nuint)s_all[slots[IndexSlot]].Outputs;

    [UnmanagedCallersOnly]
    private static nint Open(nint* slots, nint api, nint node, nint* kernel)
    {
        try
        {
            *kernel = GCHandle<Kernel>.ToIntPtr(new(s_all[slots[IndexSlot]].Open(node)));
            return 0;
        }
        catch (Exception error)
        {
            // An exception that reaches native code ends the process.
            return OrtApi.StatusOf(error);
        }
    }

    [UnmanagedCallersOnly]
    private static nint Compute(nint kernel, nint context)
    {
        var room = stackalloc long[KernelCall.MaxAxes];
        try
        {
            GCHandle<Kernel>.FromIntPtr(kernel).Target(new(context, room));
            return 0;
        }
        catch (Exception error)
        {
            // An exception that reaches native code ends the process.
            return OrtApi.StatusOf(error);
        }
    }

    [UnmanagedCallersOnly]
    private static void Close(nint kernel) => GCHandle<Kernel>.FromIntPtr(kernel).Dispose();
}
