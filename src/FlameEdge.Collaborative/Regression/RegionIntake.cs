using FlameEdge.Collaborative.Boosting;
using FlameEdge.Collaborative.Networks;
using FlameEdge.Collaborative.Packets;
using FlameEdge.Collaborative.Snapshots;
using FlameEdge.Diagnostics;
using FlameEdge.Models;
using FlameEdge.Waiting;

namespace FlameEdge.Collaborative.Regression;

/// <summary>
/// Manages the packets of a site that predicts a number. Specialists wait for test rows, are hardened and activated, and are removed if
/// harmful or revoked.
/// </summary>
internal sealed class RegionIntake(
    SiteSetup setup,
    CanoeSettings settings,
    RegionEnsemble ensemble,
    ExampleStore replay,
    PortableRandom random,
    TimeProvider clock
) : IRemembered
{
    private const double EvictBelow = -3;
    private const int Half = 16;
    private const float Pull = 0.02f;
    private const int MaxWaiting = 64;
    private const int MaxUnits = 4096;
    private readonly ulong[] _regionIds = [.. setup.Classes.Select(SiteSetup.LabelId)];
    private readonly WaitingPackets _waiting = new(setup, clock);

    /// <summary>The hashes of the revoked models.</summary>
    public HashSet<ulong> Revoked { get; } = [];

    /// <summary>Regions whose packets wait for rows that can test them.</summary>
    public IEnumerable<int> Waiting => _waiting.Labels;

    /// <summary>Queues a packet for the next batch. If more than 64 regions wait, the oldest are dropped.</summary>
    /// <exception cref="PayloadException">The bytes are not a packet of regions.</exception>
    public void Deliver(ReadOnlySpan<byte> bytes, string helper)
    {
        if (PacketReader.Read(bytes).Knowledge is not { } packet || packet.Classes.Any(knowledge => knowledge.Value is null))
        {
            throw new PayloadException($"{setup.Name} asked {helper} for regions of a value, but received classes");
        }

        _waiting.All.AddRange(_waiting.ArrivalsOf(packet, bytes.ToArray(), helper));
        while (_waiting.All.Count > MaxWaiting)
        {
            _waiting.All.RemoveAt(0);
            Queues.CountDrop("Canoe packets");
        }
    }

    /// <summary>
    /// Measures each specialist's effect on the error of a batch, and evicts those that have recently done too much harm.
    /// </summary>
    /// <param name="samples">[rows, features].</param>
    /// <param name="values">[rows].</param>
    /// <param name="predicted">The predictions with all specialists, [rows].</param>
    /// <param name="usualError">The site's usual error, above 0.</param>
    public List<Verdict> Review(ReadOnlyMemory<float> samples, ReadOnlySpan<float> values, float[] predicted, double usualError)
    {
        List<Verdict> verdicts = [];
        foreach (var stage in ensemble.Stages.ToArray())
        {
            var without = ensemble.Predict(samples, stage);
            var saved = 0.0;
            for (var row = 0; row < values.Length; row++)
            {
                saved += Math.Abs(without[row] - values[row]) - Math.Abs(predicted[row] - values[row]);
            }

            stage.Gain = (0.9 * stage.Gain) + (saved / usualError);
            if (settings.IsGated && stage.Gain < EvictBelow)
            {
                ensemble.Remove(stage);
                verdicts.Add(
                    new Verdict(
                        setup.Name,
                        stage.Origin.Helper,
                        _regionIds[stage.Region],
                        stage.Origin.Content,
                        Refusal.Harmful,
                        stage.Gain
                    )
                );
            }
        }

        return verdicts;
    }

    /// <summary>Activates or refuses the waiting specialists that can be tested now.</summary>
    public List<Verdict> Install() => _waiting.Admit(Admit);

    /// <summary>Removes the knowledge that was extracted from a model, and accepts no more of it.</summary>
    public void Revoke(ulong modelHash)
    {
        Revoked.Add(modelHash);
        _waiting.All.RemoveAll(arrival => arrival.Origin.ModelHash == modelHash);
        foreach (var stage in ensemble.Stages.Where(stage => stage.Origin.ModelHash == modelHash).ToArray())
        {
            ensemble.Remove(stage);
        }
    }

    /// <summary>True if knowledge received from <paramref name="helper"/> was extracted from this model.</summary>
    public bool Descends(ulong modelHash, string helper) =>
        _waiting.Descends(modelHash, helper, ensemble.Stages.Select(stage => stage.Origin));

    private Refusal? Admit(Arrival arrival)
    {
        var knowledge = arrival.Knowledge;
        var packet = arrival.Packet;
        var origin = arrival.Origin;
        var region = Array.IndexOf(_regionIds, knowledge.LabelId);
        if (Revoked.Contains(origin.ModelHash))
        {
            return Refusal.Revoked;
        }

        if (
            region < 0
            || packet.Cut != setup.Cut
            || packet.InputContract != setup.InputContract
            || packet.Inputs != setup.RowSize
            || packet.AveragingFactor != 1
            || knowledge.Channels.Count > 0
        )
        {
            return Refusal.OtherInput;
        }

        if (origin.Expires < clock.GetUtcNow())
        {
            return Refusal.Expired;
        }

        var stage = new RegionStage(region, knowledge.RestoreRegion(), origin);
        var outside = replay.Classes.Where(other => other != region).SelectMany(replay.Rows).ToList();
        var refusal = settings.IsGated ? RegionGate.Judge(stage, ensemble, replay.Rows(region), outside) : null;
        if (refusal is null && !ensemble.Serves(region))
        {
            Harden(stage, replay.Rows(region), outside);
            ensemble.Add(stage);
        }

        return refusal;
    }

    // The helper had other rows. Train a few steps on local rows, staying close to the received parameters (as in §5.2).
    private void Harden(RegionStage stage, IReadOnlyList<float[]> inside, List<float[]> outside)
    {
        var anchor = stage.Network.Parameters.ToArray();
        var weights = new float[2 * Half];
        weights.AsSpan(0, Half).Fill(Math.Min(1f, inside.Count / 8f) / (2 * Half));
        weights.AsSpan(Half).Fill(-1f / (2 * Half));
        stage.Network.LearningRate = settings.SpecialistRate;
        for (var step = 0; step < settings.HardeningSteps && inside.Count > 0 && outside.Count > 0; step++)
        {
            float[][] drawn =
            [
                .. Enumerable
                    .Range(0, 2 * Half)
                    .Select(i => i < Half ? inside[random.Below(inside.Count)] : outside[random.Below(outside.Count)]),
            ];
            RegionTraining.Step(stage.Network, drawn, weights, Pull, anchor);
        }
    }

    void IRemembered.Write(SnapshotWriter writer)
    {
        _waiting.Write(writer);
        writer.Items(ensemble.Stages, stage => Write(writer, stage));
        writer.Items(Revoked, writer.Hash);
    }

    void IRemembered.Read(SnapshotReader reader)
    {
        _waiting.Read(reader);
        SnapshotReader.Require(_waiting.All.TrueForAll(static one => one.Knowledge.Value is not null), "a packet lacks its region");
        foreach (var stage in reader.Items(() => ReadStage(reader)))
        {
            ensemble.Add(stage);
        }

        Revoked.UnionWith(reader.Items(reader.Hash));
    }

    private static void Write(SnapshotWriter writer, RegionStage stage)
    {
        writer.Whole(stage.Region);
        writer.Text(stage.Origin.Helper);
        writer.Hash(stage.Origin.Content);
        writer.Hash(stage.Origin.ModelHash);
        writer.Long(stage.Origin.Expires.ToUnixTimeMilliseconds());
        writer.Wholes([.. stage.Network.Layers.Select(layer => layer.Inputs), RegionStage.OutputCount]);
        ((IRemembered)stage.Network).Write(writer);
        writer.Number(stage.Gain);
    }

    private RegionStage ReadStage(SnapshotReader reader)
    {
        var region = reader.Whole();
        var origin = new PacketOrigin(
            reader.Text(),
            reader.Hash(),
            reader.Hash(),
            DateTimeOffset.FromUnixTimeMilliseconds(Math.Clamp(reader.Long(), 0, DateTimeOffset.MaxValue.ToUnixTimeMilliseconds()))
        );
        var widths = reader.Wholes();
        SnapshotReader.Require(region >= 0 && region < _regionIds.Length, "a specialist is for a region that is unknown here");
        SnapshotReader.Require(
            widths.Length > 2
                && widths[0] == setup.RowSize
                && widths[^1] == RegionStage.OutputCount
                && widths[1..].All(width => width is > 0 and <= MaxUnits),
            "a specialist has another size"
        );
        var network = new DenseNetwork(widths);
        ((IRemembered)network).Read(reader);
        return new RegionStage(region, network, origin) { Gain = reader.Number() };
    }
}
