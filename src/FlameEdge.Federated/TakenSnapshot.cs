using System.Buffers;
using System.Security.Cryptography;
using FlameEdge.Files;

namespace FlameEdge.Federated;

/// <summary>A snapshot (<see cref="RunSnapshot"/>) kept in parts. They are joined only on demand.</summary>
internal sealed class TakenSnapshot
{
    private readonly byte[] _model;
    private readonly byte[]? _held;

    /// <param name="held">The workers' copy of the model; null if it equals the model.</param>
    public TakenSnapshot(string run, int round, SnapshotText text, byte[] model, byte[]? held)
    {
        Run = run;
        Round = round;
        Text = text;
        _model = model;
        _held = held;
        using var hasher = IncrementalHash.CreateHash(HashAlgorithmName.SHA256);
        Read(hasher.AppendData);
        Hash = Convert.ToHexStringLower(hasher.GetHashAndReset());
    }

    /// <summary>SHA-256 of the whole snapshot, in lower-case hex.</summary>
    public string Hash { get; }

    public string Run { get; }

    /// <summary>The last committed round of the run.</summary>
    public int Round { get; }

    /// <summary>The snapshot's documents.</summary>
    public SnapshotText Text { get; }

    /// <summary>The length of the model and of the workers' copy, in bytes. Both follow the documents.</summary>
    public int ModelBytes => checked(_model.Length + (_held?.Length ?? 0));

    /// <summary>The whole snapshot. The model is not copied.</summary>
    public ReadOnlySequence<byte> ToSequence()
    {
        var text = new ArrayBufferWriter<byte>(Text.Length);
        Text.Read(text.Write);
        return BufferSegment.Join(_held is null ? [text.WrittenMemory, _model] : [text.WrittenMemory, _model, _held]);
    }

    /// <summary>Passes the model, and then the workers' copy, to <paramref name="reader"/>.</summary>
    public void ReadModel(Action<ReadOnlySpan<byte>> reader)
    {
        reader(_model);
        reader(_held);
    }

    private void Read(Action<ReadOnlySpan<byte>> reader)
    {
        Text.Read(reader);
        ReadModel(reader);
    }
}
