using FlameEdge.Collaborative.Networks;
using FlameEdge.Collaborative.Packets;
using FlameEdge.Collaborative.Snapshots;

namespace FlameEdge.Collaborative.Boosting;

/// <summary>An active specialist of a site: its network, which continues to learn, and its weights in the additive model.</summary>
public sealed class Stage(int label, DenseNetwork network, InputAveraging averaging, PacketOrigin origin, ConvolutionFront? front = null)
    : IRemembered
{
    /// <summary>Scores are clipped to plus or minus this log-odds value.</summary>
    public const float Clip = 8;

    // The maximum weight of one row of a rare class. With more, chance would decide.
    private const double MaxWeight = 3;

    private static readonly int[] s_tests = [8, 16];

    private float[] _raw = [];
    private int _testsMade;
    private double _rowsOfClass;
    private double _rowsOfOthers;

    /// <summary>The class that the specialist recognises.</summary>
    public int Label => label;

    /// <summary>The network [inputs, units…, 1].</summary>
    public DenseNetwork Network => network;

    /// <summary>The averaging that is applied to samples first.</summary>
    public InputAveraging Averaging => averaging;

    /// <summary>The convolution that follows the averaging, or null if the network takes the averaged samples directly.</summary>
    public ConvolutionFront? Front => front;

    /// <summary>The front of a site's own network that turns samples into the network's inputs; null for other specialists.</summary>
    internal PatchedFront? Patched { get; init; }

    /// <summary>The helper's <see cref="MeanOffset"/> from each other class that it has sent one for.</summary>
    internal IReadOnlyList<KeyValuePair<int, double[]>> Offsets { get; init; } = [];

    /// <summary>The same for the network's inputs.</summary>
    internal IReadOnlyList<KeyValuePair<int, double[]>> InputOffsets { get; init; } = [];

    /// <summary>The helper and the model that the specialist came from.</summary>
    public PacketOrigin Origin => origin;

    /// <summary>The bytes of its packet, from which it can be restored.</summary>
    public ReadOnlyMemory<byte> Packet { get; init; }

    /// <summary>κ: how much a unit of score counts.</summary>
    public float Slope { get; set; } = 1;

    /// <summary>δ: log-odds added to every score.</summary>
    public float Offset { get; set; }

    /// <summary>The momentum of δ.</summary>
    internal float OffsetVelocity { get; set; }

    /// <summary>φ in [0, 1]: 1 is fully active, 0 has no effect.</summary>
    public float Fade { get; set; } = 1;

    /// <summary>G: the stage's recent gain in log-likelihood over the model without it, as a decaying sum in nats.</summary>
    public double Gain { get; set; }

    /// <summary>The number of batches for which it has been active.</summary>
    public int Batches { get; set; }

    /// <summary>Batches in a row in which it made no difference.</summary>
    public int RedundantBatches { get; set; }

    /// <summary>The network as it was received, before any local training. Later rows can test it without bias.</summary>
    public DenseNetwork Arrived { get; init; } = Copy(network);

    /// <summary>Returns the specialist without its local training.</summary>
    internal Stage AsArrived() => new(label, Arrived, averaging, origin, front) { Patched = Patched };

    /// <summary>Returns a copy of the stage with a refresh added to both the received and the locally trained network.</summary>
    public Stage Refreshed(SparseValues change, PacketOrigin from) =>
        new(label, Copy(network, change), averaging, from, front)
        {
            Arrived = Copy(Arrived, change),
            Packet = Packet,
            Patched = Patched,
            Slope = Slope,
            Offset = Offset,
            Fade = Fade,
            Batches = Batches,
            _testsMade = _testsMade,
            _rowsOfClass = _rowsOfClass,
            _rowsOfOthers = _rowsOfOthers,
        };

    /// <summary>
    /// True once when the class reaches 8 local rows, and once at 16. The specialist is then tested again, because it may have passed the
    /// gate on one or two rows.
    /// </summary>
    public bool IsDueForTest(long positives)
    {
        if (_testsMade >= s_tests.Length || positives < s_tests[_testsMade])
        {
            return false;
        }

        while (_testsMade < s_tests.Length && positives >= s_tests[_testsMade])
        {
            _testsMade++;
        }

        return true;
    }

    /// <summary>
    /// Returns the weights of rows of this class and of other classes in the gain. As in macro accuracy, classes count equally, whatever
    /// their share of about the last ten batches. A specialist is calibrated for even odds. For a rare class, its false alarms would
    /// otherwise count long before its benefit does.
    /// </summary>
    /// <param name="labels">The batch.</param>
    /// <param name="classCount">Classes known here.</param>
    internal (double OfClass, double OfOthers) Weigh(ReadOnlySpan<int> labels, int classCount)
    {
        var here = labels.Count(label);
        _rowsOfClass = (0.9 * _rowsOfClass) + here;
        _rowsOfOthers = (0.9 * _rowsOfOthers) + labels.Length - here;
        var rows = _rowsOfClass + _rowsOfOthers;
        var share = 1.0 / Math.Max(1, classCount);
        return (
            Math.Clamp(share * rows / Math.Max(1, _rowsOfClass), 1, MaxWeight),
            Math.Min(1, (1 - share) * rows / Math.Max(1, _rowsOfOthers))
        );
    }

    /// <summary>Log-odds of samples [rows, features] by the network alone, unclipped: [rows], valid until the next call.</summary>
    public ReadOnlySpan<float> Score(ReadOnlyMemory<float> samples)
    {
        var rows = samples.Length / averaging.Inputs;
        if (_raw.Length < rows)
        {
            _raw = new float[rows];
        }

        network.Forward(Inputs(samples), _raw);
        return _raw.AsSpan(0, rows);
    }

    /// <summary>Returns the network's inputs for samples [rows, features].</summary>
    public ReadOnlyMemory<float> Inputs(ReadOnlyMemory<float> samples) =>
        Patched is { } patched ? patched.Apply(samples)
        : front is null ? averaging.Apply(samples)
        : front.Apply(averaging.Apply(samples));

    /// <summary>What a raw score adds to the class's logit: φ (κ clip(s) + δ), §5.1.</summary>
    public float Contribution(float raw) => Fade * ((Slope * Math.Clamp(raw, -Clip, Clip)) + Offset);

    // Saves only the results of local training and refreshes. The rest is restored from the packet.
    void IRemembered.Write(SnapshotWriter writer)
    {
        ((IRemembered)network).Write(writer);
        writer.Floats(Arrived.Parameters);
        writer.Floats([Slope, Offset, OffsetVelocity, Fade]);
        writer.Number(Gain);
        writer.Number(_rowsOfClass);
        writer.Number(_rowsOfOthers);
        writer.Wholes([Batches, RedundantBatches, _testsMade]);
    }

    void IRemembered.Read(SnapshotReader reader)
    {
        ((IRemembered)network).Read(reader);
        var arrived = reader.Floats();
        SnapshotReader.Require(arrived.Length == Arrived.Parameters.Length, "a specialist arrived with another size");
        Arrived.Load(arrived);
        var numbers = reader.Floats();
        SnapshotReader.Require(numbers.Length == 4, "a specialist has other figures");
        Slope = numbers[0];
        Offset = numbers[1];
        OffsetVelocity = numbers[2];
        Fade = numbers[3];
        (Gain, _rowsOfClass, _rowsOfOthers) = (reader.Number(), reader.Number(), reader.Number());
        var counts = reader.Wholes();
        SnapshotReader.Require(counts.Length == 3, "a specialist has other counts");
        Batches = counts[0];
        RedundantBatches = counts[1];
        _testsMade = counts[2];
    }

    private static DenseNetwork Copy(DenseNetwork network, SparseValues? change = null)
    {
        var copy = new DenseNetwork([.. network.Layers.Select(layer => layer.Inputs), 1]);
        var parameters = network.Parameters.ToArray();
        change?.AddTo(parameters);
        copy.Load(parameters);
        return copy;
    }
}

/// <summary>The origin of a specialist.</summary>
/// <param name="Helper">The site that sent it.</param>
/// <param name="Content">Hash of the packet's bytes.</param>
/// <param name="ModelHash">The model that it was extracted from. Revoking that model removes all its specialists.</param>
/// <param name="Expires">The time after which it must not be installed.</param>
public sealed record PacketOrigin(string Helper, ulong Content, ulong ModelHash, DateTimeOffset Expires)
{
    /// <summary>The origin of a specialist that a helper has not sent yet.</summary>
    internal static PacketOrigin Nowhere { get; } = new("", 0, 0, DateTimeOffset.MaxValue);
}
