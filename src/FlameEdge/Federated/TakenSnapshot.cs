using System.Security.Cryptography;

namespace FlameEdge.Federated;

/// <summary>A snapshot (<see cref="RunSnapshot"/>) kept in parts. They are joined only on demand.</summary>
internal sealed class TakenSnapshot
{
    private readonly byte[] _model;
    private readonly byte[]? _held;

    /// <param name="run">The run.</param>
    /// <param name="round">Its last committed round.</param>
    /// <param name="text">The documents.</param>
    /// <param name="model">The model.</param>
    /// <param name="held">What the workers below hold; null if that is the model.</param>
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

    /// <summary>SHA-256 of the whole in lower-case hex.</summary>
    public string Hash { get; }

    /// <summary>The run.</summary>
    public string Run { get; }

    /// <summary>Its last committed round.</summary>
    public int Round { get; }

    /// <summary>Its documents.</summary>
    public SnapshotText Text { get; }

    /// <summary>Bytes of the whole.</summary>
    public int Length => checked(Text.Length + ModelBytes);

    /// <summary>Bytes of what follows the documents.</summary>
    public int ModelBytes => checked(_model.Length + (_held?.Length ?? 0));

    /// <summary>The whole.</summary>
    public byte[] ToArray()
    {
        var content = new byte[Length];
        var written = 0;
        Read(part =>
        {
            part.CopyTo(content.AsSpan(written));
            written += part.Length;
        });
        return content;
    }

    /// <summary>Gives <paramref name="reader"/> what follows the documents.</summary>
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
