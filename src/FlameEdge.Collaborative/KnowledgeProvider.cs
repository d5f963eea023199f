using System.Runtime.InteropServices;
using FlameEdge.Collaborative.Boosting;
using FlameEdge.Collaborative.Directory;
using FlameEdge.Collaborative.Drift;
using FlameEdge.Collaborative.Networks;
using FlameEdge.Collaborative.Packets;
using FlameEdge.Collaborative.Significance;
using FlameEdge.Collaborative.Snapshots;
using FlameEdge.Models;

namespace FlameEdge.Collaborative;

/// <summary>The part of a site that helps others. It stores distinct rows, reports its knowledge, and extracts it on request.</summary>
internal sealed class KnowledgeProvider : IRemembered
{
    // The extracted knowledge of a class is reused for all requests until this many more rows are learned.
    private const int CacheRows = 320;
    private const int MaxSent = 256;
    private const int MaxCached = 64;
    private const ulong AheadStream = 8;
    private readonly SiteSetup _setup;
    private readonly CanoeSettings _settings;
    private readonly Ensemble _ensemble;
    private readonly Lineage _lineage;
    private readonly TimeProvider _clock;
    private readonly ExampleStore _examples;
    private readonly PortableRandom _random;
    private readonly HashSet<ulong> _revoked = [];
    private readonly ulong[] _labelIds;
    private readonly OrderedDictionary<(string Target, ulong Label), SentKnowledge> _sent = [];
    private readonly Dictionary<
        (int Label, int Factor, int Budget, bool IsAligned, bool IsAhead),
        (ClassKnowledge Knowledge, long Row)
    > _cache = [];
    private PatchExtractor? _patches;
    private (string Key, long Row, KnowledgePacket? Packet)? _lastPatch;
    private long _rows;

    public KnowledgeProvider(SiteSetup setup, CanoeSettings settings, Ensemble ensemble, Lineage lineage, TimeProvider clock)
    {
        _setup = setup;
        _settings = settings;
        _ensemble = ensemble;
        _lineage = lineage;
        _clock = clock;
        _examples = new ExampleStore(setup.Classes.Count, settings.Extraction.Examples, new PortableRandom(setup.Seed, 3), distinct: true)
        {
            Floor = setup.Floor,
        };
        _random = new PortableRandom(setup.Seed, 4);
        _labelIds = setup.LabelIds;
    }

    /// <summary>The lineage of the site's network.</summary>
    public uint Lineage => _lineage.Id;

    /// <summary>The network that patches are extracted from; null for the site's main network.</summary>
    public OwnNetwork? PatchSource { get; init; }

    /// <summary>The distinct rows that the site keeps of each class.</summary>
    public ExampleStore Examples => _examples;

    private ulong ModelHash => PacketWriter.ContentHash(MemoryMarshal.AsBytes(_ensemble.Model.Parameters));

    /// <summary>Keeps a row.</summary>
    public void Add(ReadOnlySpan<float> row, int label)
    {
        _examples.Add(row, label);
        _rows++;
    }

    /// <summary>Drops what was extracted so far, and the rows of a class unless it only gets another name.</summary>
    public void Forget(int label, bool keepsRows)
    {
        _cache.Clear();
        if (!keepsRows)
        {
            _examples.Clear(label);
        }
    }

    /// <summary>Stops passing on knowledge that was extracted from a model.</summary>
    public void Revoke(ulong modelHash)
    {
        _revoked.Add(modelHash);
        foreach (var key in _cache.Where(pair => pair.Value.Knowledge.Origin == modelHash).Select(pair => pair.Key).ToArray())
        {
            _cache.Remove(key);
        }

        foreach (var key in _sent.Where(pair => pair.Value.Whole.Origin == modelHash).Select(pair => pair.Key).ToArray())
        {
            _sent.Remove(key);
        }
    }

    /// <summary>Returns the site's record for the directory.</summary>
    public SiteRecord Record(long batches, Func<int, double> count, Func<int, double> recall) =>
        new()
        {
            Site = _setup.Name,
            ModelHash = ModelHash,
            Lineage = Lineage,
            InputContract = _setup.InputContract,
            Batches = batches,
            Classes = [.. _examples.Classes.Select(label => ClassRecord.Of(_labelIds[label], count(label), recall(label), _setup.Floor))],
        };

    /// <summary>Returns the packet for a request, or null if no requested class is known well enough.</summary>
    public byte[]? Answer(KnowledgeRequest request)
    {
        if (_ensemble.Model is OwnNetwork own)
        {
            return !request.WantsModel && PatchFor(request, own) is { } patch ? PacketWriter.Write(WithOffsets(patch, request)) : null;
        }

        if (_ensemble.Model.Layers.Count == 0 || !ClassKnowledge.CanHold(_ensemble.Model))
        {
            return null;
        }

        if (request.WantsModel)
        {
            return PacketWriter.Write(ModelPacket.Of(_ensemble.Model, ModelHash, _setup.InputContract, _labelIds));
        }

        var averaging = SpecialistExtractor.Averaging(_ensemble.Model, _setup.Averaging(request.AveragingFactor));
        if (Refreshed(request, averaging) is { } refresh)
        {
            return PacketWriter.Write(refresh);
        }

        ClassKnowledge[] known =
        [
            .. request.Classes.Select(demand => Knowledge(demand.LabelId, request, averaging)).OfType<ClassKnowledge>(),
        ];
        Remember(request.Target, known);
        return known.Length == 0
            ? null
            : PacketWriter.Write(WithOffsets(PacketOf(known, averaging.Outputs) with { AveragingFactor = averaging.Factor }, request));
    }

    // The offsets depend on the classes that the target knows, so they are not cached.
    private KnowledgePacket WithOffsets(KnowledgePacket packet, KnowledgeRequest request)
    {
        if (!request.TakesOffsets)
        {
            return packet;
        }

        var known = request.Counts.Where(static one => one.Value >= DemandBook.KnownFrom).OrderByDescending(static one => one.Value);
        var others = known.Select(static one => one.Key).Except(request.Classes.Select(static demand => demand.LabelId));
        var extractor = new OffsetExtractor(_examples, _labelIds, others);
        var patched = packet.Patch is { } patch ? new PatchedFront(((OwnNetwork)_ensemble.Model).Front, patch) : null;
        return packet with { Classes = extractor.AddTo(packet.Classes, StageOf) };

        Stage StageOf(ClassKnowledge one) =>
            new(0, one.Restore(), _setup.Averaging(packet.AveragingFactor), PacketOrigin.Nowhere, one.RestoreFront()) { Patched = patched };
    }

    private KnowledgePacket PacketOf(ClassKnowledge[] known, int inputs) =>
        new()
        {
            ModelHash = ModelHash,
            Lineage = Lineage,
            Cut = _setup.Cut,
            InputContract = _setup.InputContract,
            Inputs = inputs,
            CreatedMilliseconds = _clock.GetUtcNow().ToUnixTimeMilliseconds(),
            Classes = known,
        };

    // A patch serves the classes of one request together, so it is reused only for the same classes.
    private KnowledgePacket? PatchFor(KnowledgeRequest request, OwnNetwork network)
    {
        var wanted = _labelIds
            .Select(static (id, label) => (Id: id, Label: label))
            .IntersectBy(request.Classes.Select(static demand => demand.LabelId), static one => one.Id)
            .ToList();
        var key = $"{request.BudgetBytes} {request.IsAhead}: {string.Join(' ', wanted.Select(static one => one.Label))}";
        if (_lastPatch is not { Packet: not null } last || last.Key != key || _rows - last.Row >= CacheRows)
        {
            _patches ??= new(PatchSource ?? network, network.Front, _examples);
            var packet = _patches.Extract(wanted, SettingsFor(request), RandomFor(request)) is var (patch, known)
                ? PacketOf(known, network.Front.Width) with
                {
                    Patch = patch,
                }
                : null;
            _lastPatch = last = (key, _rows, packet);
        }

        return last.Packet is null ? null : last.Packet with { CreatedMilliseconds = _clock.GetUtcNow().ToUnixTimeMilliseconds() };
    }

    // If the target still has all requested classes as this site sent them, only the changes are sent.
    private RefreshPacket? Refreshed(KnowledgeRequest request, InputAveraging averaging)
    {
        if (
            request.Classes.Count == 0
            || !request.Classes.All(demand =>
                _sent.TryGetValue((request.Target, demand.LabelId), out var before) && before.Hash == demand.Held
            )
        )
        {
            return null;
        }

        List<ClassRefresh> classes = [];
        foreach (var demand in request.Classes)
        {
            var before = _sent[(request.Target, demand.LabelId)];
            var stage = new Stage(
                0,
                before.Restore(),
                averaging,
                PacketOrigin.Nowhere with
                {
                    ModelHash = before.Whole.Origin,
                },
                before.Whole.RestoreFront()
            );
            if (
                Extractor(request)
                    .Extract(
                        demand.LabelId,
                        Array.IndexOf(_labelIds, demand.LabelId),
                        _ensemble.Model,
                        stage,
                        _examples,
                        averaging,
                        _random
                    )
                is not { } now
            )
            {
                return null;
            }

            classes.Add(before.Next(now.Restore().Parameters, now.Claims, _settings.Extraction.RefreshedValues));
        }

        return new RefreshPacket(
            ModelHash,
            _setup.InputContract,
            _clock.GetUtcNow().ToUnixTimeMilliseconds(),
            KnowledgePacket.Day,
            classes
        );
    }

    private void Remember(string target, ClassKnowledge[] known)
    {
        foreach (var knowledge in known)
        {
            _sent.Remove((target, knowledge.LabelId));
            _sent.Add((target, knowledge.LabelId), new SentKnowledge(knowledge));
            if (_sent.Count > MaxSent)
            {
                _sent.RemoveAt(0);
            }
        }
    }

    // Help that is borrowed ahead must not depend on which site has asked before.
    private PortableRandom RandomFor(KnowledgeRequest request) => request.IsAhead ? new(_setup.Seed, AheadStream) : _random;

    private SpecialistExtractor Extractor(KnowledgeRequest request) => new(_settings.Extraction.Significance, SettingsFor(request));

    private ExtractionSettings SettingsFor(KnowledgeRequest request) =>
        _settings.Extraction with
        {
            BudgetBytes = Math.Min(request.BudgetBytes, _settings.Extraction.BudgetBytes),
        };

    void IRemembered.Write(SnapshotWriter writer)
    {
        ((IRemembered)_examples).Write(writer);
        writer.Random(_random);
        writer.Long(_rows);
    }

    // Extracted knowledge is not saved. It is extracted again from the restored network.
    void IRemembered.Read(SnapshotReader reader)
    {
        ((IRemembered)_examples).Read(reader);
        reader.Random(_random);
        _rows = reader.Long();
        _cache.Clear();
    }

    private ClassKnowledge? Knowledge(ulong labelId, KnowledgeRequest request, InputAveraging averaging)
    {
        var label = Array.IndexOf(_labelIds, labelId);
        if (label < 0)
        {
            return null;
        }

        var isAligned = _settings.Extraction.AlignedDeltas > 0 && request.Lineage == Lineage && !request.IsAhead;
        var key = (label, averaging.Factor, request.BudgetBytes, isAligned, request.IsAhead);
        if (_cache.TryGetValue(key, out var cached) && _rows - cached.Row < CacheRows)
        {
            return cached.Knowledge;
        }

        var knowledge = Extractor(request)
            .Extract(
                labelId,
                label,
                _ensemble.Model,
                _ensemble.Of(label).FirstOrDefault(stage => !_revoked.Contains(stage.Origin.ModelHash)),
                _examples,
                averaging,
                RandomFor(request)
            );
        if (knowledge is not null && isAligned)
        {
            var rest = _examples.Lendable.Where(other => other != label).SelectMany(_examples.Rows);
            var sample = new ClassSample(label, BinaryTraining.Stack(_examples.Rows(label)), BinaryTraining.Stack([.. rest]));
            knowledge = knowledge with
            {
                Aligned = AlignedExtractor.Extract(_ensemble.Model, _lineage.Ancestor, sample, _settings.Extraction.AlignedDeltas),
            };
        }

        if (knowledge is not null)
        {
            // The requester chooses factor and budget, so the cache needs a limit.
            if (_cache.Count >= MaxCached)
            {
                _cache.Clear();
            }

            _cache[key] = (knowledge, _rows);
        }

        return knowledge;
    }
}
