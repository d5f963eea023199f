using System.Buffers;
using FlameEdge.Collaborative;
using FlameEdge.Collaborative.Boosting;
using FlameEdge.Collaborative.Networks;
using FlameEdge.Collaborative.Packets;
using FlameEdge.Collaborative.Snapshots;
using FlameEdge.Models;
using FlameEdge.Onnx;
using FlameEdge.Topology;
using Microsoft.Extensions.Time.Testing;
using static TorchSharp.torch;

namespace FlameEdge.Torch.Tests.Collaborative;

/// <summary>Sites whose networks are not chains of dense layers. Three classes are tones, and only the helper knows the last.</summary>
public sealed class OwnNetworkTests : IDisposable
{
    private const int Samples = 32;
    private static readonly int[] s_shape = [1, Samples];
    private readonly List<OwnNetwork> _networks = [];
    private readonly PortableRandom _random = new(68);

    public void Dispose() => _networks.ForEach(static network => network.Dispose());

    [Theory]
    [InlineData("cnn", 32 * 4)]
    [InlineData("torch", 12)]
    public void A_patch_teaches_a_class_at_once_and_a_restored_site_continues_with_the_same_bits(string kind, int frontWidth)
    {
        var (target, packet) = Asked(kind);
        target.Deliver(packet, "helper");

        var verdicts = Learn(target, classes: 3, batches: 1).Verdicts;

        var (rows, labels) = Batch(classes: 3, rows: 60);
        var patch = PacketReader.Read(packet).Knowledge!;
        Assert.True(Assert.Single(verdicts).IsAccepted, $"{verdicts[0]}");
        Assert.Equal(labels, target.Predict(rows).Chunk(3).Select(static logits => Scoring.ArgMax(logits)));
        Assert.Equal(frontWidth, patch.Inputs);
        Assert.Equal((int)(0.1 * _networks[0].Layout.Length), patch.Patch!.Changes.Sum(static change => change.Places.Count));
        Assert.Empty(patch.Patch.Changes[^2].Places);
        AssertContinuesAlike(target, Open(kind, "target"));
    }

    [Fact]
    public void A_restored_site_draws_the_same_dropout()
    {
        var site = Open("torch", "target");
        Learn(site, classes: 2, batches: 5);

        AssertContinuesAlike(site, Open("torch", "target"));
    }

    [Fact]
    public void A_patch_that_does_not_fit_or_gives_no_numbers_is_refused()
    {
        var (target, bytes) = Asked("torch");
        var packet = PacketReader.Read(bytes).Knowledge!;
        var patch = packet.Patch!;
        KnowledgePacket[] bad =
        [
            packet with
            {
                Patch = null,
            },
            packet with
            {
                Patch = patch with { Statistics = Array.ConvertAll(patch.Statistics, static _ => -1f) },
            },
            packet with
            {
                Patch = patch with { Statistics = [.. patch.Statistics.Select(static (_, at) => at < 12 ? float.MinValue : 1e-30f)] },
            },
        ];
        Array.ForEach(bad, one => target.Deliver(PacketWriter.Write(one), "helper"));

        var refusals = Learn(target, classes: 3, batches: 1).Verdicts.Select(static verdict => verdict.Refusal);

        Assert.Equal([Refusal.OtherInput, Refusal.OtherInput, Refusal.NotFinite], refusals);
    }

    [Theory]
    [InlineData("relu", true)]
    [InlineData("tanh", false)]
    public void Only_dense_and_relu_layers_are_an_mlp(string activation, bool isDense)
    {
        using var trainer = new OnnxEngine().Open(
            new()
            {
                Kind = "mlp",
                Hidden = [5, 4],
                Activation = activation,
            },
            [6],
            3,
            new()
        );
        trainer.Initialize(1);

        Assert.Equal(isDense, DenseFile.Of(trainer, 6, 3, 0) is not null);
    }

    private void AssertContinuesAlike(Site site, Site restored)
    {
        ((IRemembered)restored).Read(new SnapshotReader(StateOf(site)));
        for (var batch = 0; batch < 3; batch++)
        {
            var (rows, labels) = Batch(site.Ensemble.Stages.Count > 0 ? 3 : 2, rows: 16);
            site.Learn(rows, labels);
            restored.Learn(rows, labels);
        }

        Assert.Equal(StateOf(site), StateOf(restored));
    }

    private static byte[] StateOf(Site site)
    {
        var writer = new SnapshotWriter();
        ((IRemembered)site).Write(writer);
        return writer.Bytes.ToArray();
    }

    private (Site Target, byte[] Packet) Asked(string kind)
    {
        var helper = Open(kind, "helper");
        var target = Open(kind, "target");
        Learn(helper, classes: 3, batches: 60);

        // A specialist is tested against the classes that are no longer new.
        Learn(target, classes: 2, batches: new CanoeSettings().AloneBatches);
        target.IsAsking = true;
        return (target, helper.Help(Assert.Single(Learn(target, classes: 3, batches: 1).Requests))!);
    }

    private SiteStep Learn(Site site, int classes, int batches) =>
        Enumerable.Range(0, batches).Select(_ => Batch(classes, rows: 16)).Select(batch => site.Learn(batch.Rows, batch.Labels)).ToList()[
            ^1
        ];

    private (float[] Rows, int[] Labels) Batch(int classes, int rows)
    {
        int[] labels = [.. Enumerable.Range(0, rows).Select(row => row % classes)];
        return ([.. labels.SelectMany(label => Tone(label, _random.Uniform(0, 7)))], labels);

        IEnumerable<float> Tone(int label, double phase) =>
            Enumerable.Range(0, Samples).Select(at => (float)(Math.Sin(((0.4 + label) * at) + phase) + (0.1 * _random.Normal())));
    }

    private Site Open(string kind, string name)
    {
        var network = new OwnNetwork(OpenTrainer(), OpenTrainer, s_shape, 3);
        _networks.Add(network);
        var setup = new SiteSetup
        {
            Name = name,
            Classes = ["low", "middle", "high"],
            SampleShape = s_shape,
            Inputs = "tones",
        };
        return new(setup, network, CanoeTerms.SettingsForPatches(new CanoeSpec()), new FakeTimeProvider()) { IsAsking = false };

        ITrainer OpenTrainer()
        {
            IEngine engine =
                kind == "cnn" ? new OnnxEngine() : new TorchEngine().AddModule("tones", static (_, classes) => new Tones(classes));
            var trainer = engine.Open(new() { Kind = kind, Module = "tones" }, s_shape, 3, OwnNetwork.TrainingOf(new()));
            trainer.Initialize(5);
            return trainer;
        }
    }

    // The mean over time is no module, so the front ends at the input of the last layer.
    private sealed class Tones : nn.Module<Tensor, Tensor>
    {
        private readonly nn.Module<Tensor, Tensor> _front = nn.Sequential(
            nn.Conv1d(1, 12, 7),
            nn.BatchNorm1d(12),
            nn.ReLU(),
            nn.Dropout(0.1)
        );
        private readonly nn.Module<Tensor, Tensor> _head;

        public Tones(int classes)
            : base("tones")
        {
            _head = nn.Linear(12, classes);
            register_module("front", _front);
            register_module("head", _head);
        }

        public override Tensor forward(Tensor input) => _head.call(_front.call(input).mean([2]));
    }
}
