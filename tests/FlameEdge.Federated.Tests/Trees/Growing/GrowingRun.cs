using System.Buffers;
using FlameEdge.Federated.Aggregation;
using FlameEdge.Federated.Trees.Growing;
using FlameEdge.Models;
using FlameEdge.Parameters.Codecs;
using FlameEdge.Topology;

namespace FlameEdge.Tests.Federated.Trees.Growing;

/// <summary>Grows trees in memory from the sums of several devices.</summary>
internal sealed class GrowingRun : IDisposable
{
    private readonly Dataset[] _devices;

    public GrowingRun(int trees, int depth, ulong seed, params Dataset[] devices)
    {
        _devices = devices;
        Shape = new(trees, depth, devices[0].FeatureCount, devices[0].ClassCount);
        Training = TrainingFor(devices[0]);
        Trainer = new(Shape, Training);
        Grower = new(Shape, Training.LearningRate, seed);
        Model = new float[Shape.Model.Length];
        Trainer.Initialize(seed);
        Trainer.Save(Model);
    }

    public TreeShape Shape { get; }

    public TrainingSpec Training { get; }

    /// <summary>It has loaded <see cref="Model"/>.</summary>
    public TreeTrainer Trainer { get; }

    public TreeGrower Grower { get; }

    public float[] Model { get; }

    public UpdateCodec Codec { get; init; } = UpdateCodec.Plain;

    public static TrainingSpec TrainingFor(Dataset rows) =>
        new()
        {
            PredictsNumbers = rows.HasNumbers,
            Loss = rows.HasNumbers ? LossKind.Huber : LossKind.CrossEntropy,
            LearningRate = 0.2,
            HuberDelta = 0.1,
        };

    public GrowingRun Grow(int? rounds = null)
    {
        var layout = Shape.Sums;
        var update = new float[layout.Length];
        var rows = (double)_devices.Sum(device => device.Count);
        for (var round = 0; round < (rounds ?? Shape.Rounds); round++)
        {
            var mean = new float[layout.Length];
            foreach (var device in _devices)
            {
                var sent = new ArrayBufferWriter<byte>();
                Trainer.Sum(device, update, TestContext.Current.CancellationToken);
                Codec.Encode(layout, update, sent);
                Codec.Decode(new(sent.WrittenMemory), layout, update);
                for (var i = 0; i < mean.Length; i++)
                {
                    mean[i] += (float)(update[i] * (device.Count / rows));
                }
            }

            Grower.Step(new RoundChange(mean) { Rows = rows }, Model);
            Trainer.Load(Model);
        }

        return this;
    }

    public EvaluationResult Score(Dataset rows) => Trainer.Evaluate(rows, TestContext.Current.CancellationToken);

    public void Dispose() => Trainer.Dispose();
}
