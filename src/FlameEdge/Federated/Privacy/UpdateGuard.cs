using FlameEdge.Parameters;
using FlameEdge.Parameters.Codecs;
using FlameEdge.Topology;

namespace FlameEdge.Federated.Privacy;

/// <summary>What a job's privacy does to updates: bounds them where they are made and again where they are taken in, and adds the noise. Does nothing in a job without.</summary>
internal sealed class UpdateGuard(PrivacySpec? spec)
{
    private readonly DpFedAvg? _averaging = spec is null ? null : new(spec.Clip, spec.Noise);
    private float[]? _taken;
    private double[]? _normals;

    private bool IsAtServer => spec?.Kind == PrivacySpec.Server;

    /// <summary>Makes a client's change what may leave it.</summary>
    public void Protect(Span<float> change)
    {
        if (_averaging is null)
        {
            return;
        }

        if (!float.IsFinite(ParameterMath.LargestMagnitude(change)))
        {
            // That it diverged tells of its data too.
            change.Clear();
        }

        _averaging.Clip(change);
        if (!IsAtServer)
        {
            DpFedAvg.AddNoise(change, Normals(change.Length), _averaging.SumDeviation);
        }
    }

    /// <summary>Adds an update to the sum, shortened where its sender did not.</summary>
    public SumRefusal Fold(UpdateCodec codec, System.Buffers.ReadOnlySequence<byte> body, ParameterLayout layout, long weight, ExactSum sum)
    {
        if (!IsAtServer)
        {
            return codec.Fold(body, layout, weight, sum);
        }

        if (_taken?.Length != layout.Length)
        {
            _taken = new float[layout.Length];
        }

        codec.Decode(body, layout, _taken);
        if (float.IsFinite(ParameterMath.LargestMagnitude(_taken)))
        {
            _averaging!.Clip(_taken); // There at the server.
        }

        return sum.Add(weight, _taken);
    }

    /// <summary>Hides every client in the mean of that many, or of so many expected, where that is the server's part.</summary>
    public void Hide(Span<float> mean, double clients)
    {
        if (IsAtServer)
        {
            DpFedAvg.AddNoise(mean, Normals(mean.Length), _averaging!.SumDeviation / clients); // There at the server.
        }
    }

    // Drawn anew for every release, by nobody to be repeated.
    private double[] Normals(int count)
    {
        if (_normals?.Length != count)
        {
            _normals = new double[count];
        }

        SecretNormals.Fill(_normals);
        return _normals;
    }
}
