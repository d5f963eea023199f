using System.Buffers;
using System.Security.Cryptography;
using FlameEdge.Files;

namespace FlameEdge.Federated;

/// <summary>A snapshot (<see cref="RunSnapshot"/>) kept in parts. They are joined only on demand.</summary>
internal sealed class TakenSnapshot
{
    private readonly byte[][] _models;

    /// <param name="models">The model, and what <see cref="SnapshotHead"/> announces after it.</param>
    public TakenSnapshot(string run, int round, SnapshotText text, byte[][] models)
    {
        Run = run;
        Round = round;
        Text = text;
        _models = models;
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

    /// <summary>The length of all models, in bytes. They follow the documents.</summary>
    public int ModelBytes => _models.Sum(static model => model.Length);

    /// <summary>The whole snapshot. The model is not copied.</summary>
    public ReadOnlySequence<byte> ToSequence()
    {
        var text = new ArrayBufferWriter<byte>(Text.Length);
        Text.Read(text.Write);
        return BufferSegment.Join([text.WrittenMemory, .. _models]);
    }

    /// <summary>Passes each model to <paramref name="reader"/>.</summary>
    public void ReadModel(Action<ReadOnlySpan<byte>> reader)
    {
        foreach (var model in _models)
        {
            reader(model);
        }
    }

    private void Read(Action<ReadOnlySpan<byte>> reader)
    {
        Text.Read(reader);
        ReadModel(reader);
    }
}
