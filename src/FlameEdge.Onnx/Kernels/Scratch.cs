using System.Runtime.InteropServices;

namespace FlameEdge.Onnx.Kernels;

/// <summary>Zeros for one run of a kernel. They begin at a cache line, so that no vector lies in two.</summary>
internal readonly unsafe ref struct Scratch : IDisposable
{
    private const int CacheLine = 64;

    private readonly int _length;

    public Scratch(long length)
    {
        _length = checked((int)length);
        First = (float*)NativeMemory.AlignedAlloc((nuint)_length * sizeof(float), CacheLine);
        Values.Clear();
    }

    public float* First { get; }

    public Span<float> Values => new(First, _length);

    public void Dispose() => NativeMemory.AlignedFree(First);
}
