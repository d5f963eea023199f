using System.Buffers;
using BenchmarkDotNet.Attributes;
using FlameEdge.Parameters;
using FlameEdge.Parameters.Codecs;

namespace FlameEdge.Benchmarks.Kernels;

/// <summary>What both ends do per update of a model of 40 MB in each codec, against copying the same values once.</summary>
[MemoryDiagnoser]
public class KernelBenchmarks
{
    private const int Length = 10_000_000;
    private readonly float[] _update = new float[Length];
    private readonly float[] _target = new float[Length];
    private readonly ArrayBufferWriter<byte> _output = new(Length * 5);
    private readonly ParameterLayout _layout = ParameterLayout.Of([("w", [Length], ParameterKind.Trainable)]);

    // Its limit of weights is out of reach of a benchmark's repeats.
    private readonly ExactSum _sum = new(Length, SumStep.For(1L << 40, 1024));
    private UpdateCodec _codec = UpdateCodec.Plain;
    private byte[] _payload = [];

    /// <summary>The codec that is measured.</summary>
    [Params("float32", "float16", "bfloat16", "int8", "sign", "top-k 1% + int8")]
    public string Codec { get; set; } = "float32";

    /// <summary>Values of both signs, all below 1.</summary>
    [GlobalSetup]
    public void Setup()
    {
        for (var i = 0; i < Length; i++)
        {
            _update[i] = ((i * 7919L) % 20011 / 10007f) - 1f;
        }

        _codec = Codec switch
        {
            "float16" => new(new Float16Values()),
            "bfloat16" => new(new BFloat16Values()),
            "int8" => new(new Int8Values()),
            "sign" => new(new SignValues()),
            "top-k 1% + int8" => new(new Int8Values(), 0.01),
            _ => UpdateCodec.Plain,
        };
        Encode();
        _payload = _output.WrittenSpan.ToArray();
        _sum.Add(600, _update);
    }

    /// <summary>The limit: 40 MB from here to there.</summary>
    [Benchmark(Baseline = true)]
    public void Copy() => _update.AsSpan().CopyTo(_target);

    /// <summary>Writes an update.</summary>
    [Benchmark]
    public void Encode()
    {
        _output.ResetWrittenCount();
        _codec.Encode(_layout, _update, _output);
    }

    /// <summary>Reads one and checks every value.</summary>
    [Benchmark]
    public void Decode() => _codec.Decode(new ReadOnlySequence<byte>(_payload), _layout, _target);

    /// <summary>Reads one, checks its range and adds weight times values as integers.</summary>
    [Benchmark]
    public SumRefusal Fold() => _codec.Fold(new ReadOnlySequence<byte>(_payload), _layout, 600, _sum);

    /// <summary>Rounds every sum once.</summary>
    [Benchmark]
    public void Mean() => _sum.Mean(_target);
}
