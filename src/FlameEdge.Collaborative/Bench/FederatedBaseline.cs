using System.Buffers;
using System.Numerics.Tensors;
using FlameEdge.Collaborative.Networks;
using FlameEdge.Collaborative.Stored;
using FlameEdge.Parameters;
using FlameEdge.Parameters.Codecs;

namespace FlameEdge.Collaborative.Bench;

/// <summary>
/// The baseline of federated averaging. Every site learns each batch. Every few batches all networks are replaced by their mean, but each
/// keeps its momentum.
/// </summary>
/// <seealso href="https://arxiv.org/abs/1602.05629">McMahan et al. 2017</seealso>
internal sealed class FederatedBaseline
{
    private const int Before = 150;
    private const int CountedBatches = 100;
    private readonly StreamRun _run;
    private readonly IReadOnlyList<DenseNetwork> _networks;
    private readonly int _every;
    private readonly ParameterLayout _layout;
    private readonly UpdateCodec? _codec;
    private readonly float[] _common;
    private readonly float[][] _residuals;
    private readonly float[] _kept;
    private long _bytes;
    private int _rounds;

    private FederatedBaseline(StreamData data, int every, float learningRate, UpdateCodec? codec)
    {
        _run = new StreamRun(data, new RunOptions(new CanoeSettings { LearningRate = learningRate, Collaborates = false }));
        _networks = _run.Networks;
        _every = every;
        _codec = codec;
        _layout = ParameterLayout.Of([("parameters", [_networks[0].Parameters.Length], ParameterKind.Trainable)]);
        _common = _networks[0].Parameters.ToArray();
        _residuals = [.. _networks.Select(_ => new float[_common.Length])];
        _kept = new float[_common.Length];
    }

    /// <summary>
    /// Returns the target's accuracies, and the payload bytes of 100 batches for all sites in both directions, as floats or encoded.
    /// </summary>
    /// <param name="data">The data of one seed.</param>
    /// <param name="workload">The changes of the data.</param>
    /// <param name="every">Batches between two averages.</param>
    /// <param name="learningRate">The learning rate of all sites.</param>
    /// <param name="codec">Encodes updates in both directions; its error is added to the next update. Null sends whole models.</param>
    public static RunResult Run(
        StreamData data,
        StreamWorkload workload,
        int every,
        float learningRate,
        UpdateCodec? codec = null,
        CancellationToken cancellationToken = default
    ) => new FederatedBaseline(data, every, learningRate, codec).Run(workload, cancellationToken);

    private RunResult Run(StreamWorkload workload, CancellationToken cancellationToken)
    {
        for (var batch = 0; batch < Before; batch++)
        {
            cancellationToken.ThrowIfCancellationRequested();
            _run.CycleAll(except: -1);
            Average(batch);
        }

        _bytes = 0;
        _rounds = 0;
        var result = new RunResult([
            [],
        ]);
        for (var batch = 0; batch < workload.Batches; batch++)
        {
            cancellationToken.ThrowIfCancellationRequested();
            _run.LearnBatch(workload.Streams[0], batch);
            _run.CycleAll(except: 0);
            Average(batch);
            result.Accuracies[0].Add(_run.TargetAccuracy(workload.Streams[0], batch));
        }

        result.PayloadBytes = _rounds == 0 ? 0 : _bytes / _rounds * CountedBatches / _every;
        return result;
    }

    private void Average(int batch)
    {
        if ((batch + 1) % _every != 0)
        {
            return;
        }

        _rounds++;
        var mean = new float[_common.Length];
        foreach (var (site, network) in _networks.Index())
        {
            TensorPrimitives.MultiplyAdd(
                _codec is null ? network.Parameters : Sent(network, _residuals[site]),
                1f / _networks.Count,
                mean,
                mean
            );
        }

        if (_codec is null)
        {
            _bytes += 2L * 4 * _common.Length * _networks.Count;
            mean.CopyTo(_common, 0);
        }
        else
        {
            Broadcast(mean);
        }

        foreach (var network in _networks)
        {
            network.Replace(_common);
        }
    }

    // Returns a site's change since the last common model as it is decoded, including the error of earlier updates.
    private float[] Sent(DenseNetwork network, float[] residual)
    {
        var change = network.Parameters.ToArray();
        TensorPrimitives.Subtract(change, _common, change);
        TensorPrimitives.Add(change, residual, residual);
        return Travelled(residual, receivers: 1);
    }

    private void Broadcast(float[] mean)
    {
        TensorPrimitives.Add(_kept, mean, _kept);
        TensorPrimitives.Add(_common, Travelled(_kept, _networks.Count), _common);
    }

    private float[] Travelled(float[] values, int receivers)
    {
        var payload = new ArrayBufferWriter<byte>();
        _codec!.EncodeKeepingError(_layout, values, payload); // This method is called only if there is a codec.
        _bytes += (long)payload.WrittenCount * receivers;
        var arrived = new float[values.Length];
        _codec.Decode(new ReadOnlySequence<byte>(payload.WrittenMemory), _layout, arrived);
        return arrived;
    }
}
