using FlameEdge.Parameters;
using FlameEdge.Parameters.Codecs;
using FlameEdge.Topology;

namespace FlameEdge.Federated.Privacy;

/// <summary>
/// Applies a job's privacy settings: clips updates at the client and again at the server, and adds the noise. Does nothing in a job without
/// privacy.
/// </summary>
internal sealed class UpdateGuard(PrivacySpec? spec)
{
    private readonly DpFedAvg? _averaging = spec is null ? null : new(spec.Clip, spec.Noise);
    private float[]? _taken;
    private double[]? _normals;

    private bool IsAtServer => spec?.Kind == PrivacySpec.Server;

    /// <summary>Clips a client's change. With noise at the clients, also adds the noise.</summary>
    public void Protect(Span<float> change)
    {
        if (_averaging is null)
        {
            return;
        }

        if (!float.IsFinite(ParameterMath.LargestMagnitude(change)))
        {
            // Even the fact that training diverged would reveal something about the data.
            change.Clear();
        }

        _averaging.Clip(change);
        if (!IsAtServer)
        {
            DpFedAvg.AddNoise(change, Normals(change.Length), _averaging.SumDeviation);
        }
    }

    /// <summary>Adds an update to the sum. With noise at the server, clips it first, in case its sender did not.</summary>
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
            _averaging!.Clip(_taken); // Not null with noise at the server.
        }

        return sum.Add(weight, _taken);
    }

    /// <summary>Adds the server's noise to the mean of this many counted or expected clients, if the job has noise at the server.</summary>
    public void Hide(Span<float> mean, double clients)
    {
        if (IsAtServer)
        {
            DpFedAvg.AddNoise(mean, Normals(mean.Length), _averaging!.SumDeviation / clients); // Not null with noise at the server.
        }
    }

    // Draws new, irreproducible noise for every release.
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
