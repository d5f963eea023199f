using System.Runtime.InteropServices;
using FlameEdge.Collaborative.Directory;
using FlameEdge.Collaborative.Networks;
using FlameEdge.Collaborative.Packets;
using FlameEdge.Collaborative.Snapshots;
using FlameEdge.Models;

namespace FlameEdge.Collaborative.Regression;

/// <summary>The helper in a site that predicts a number: keeps distinct rows of each region, says what it knows, and cuts it out when asked.</summary>
internal sealed class RegionKnowledgeProvider : IRemembered
{
    private readonly SiteSetup _setup;
    private readonly CanoeSettings _settings;
    private readonly ISiteModel _model;
    private readonly PortableRandom _random;
    private readonly TimeProvider _clock;
    private readonly ExampleStore _examples;
    private readonly ulong[] _regionIds;

    public RegionKnowledgeProvider(SiteSetup setup, CanoeSettings settings, ISiteModel model, PortableRandom random, TimeProvider clock)
    {
        _setup = setup;
        _settings = settings;
        _model = model;
        _random = random;
        _clock = clock;
        _examples = new ExampleStore(setup.Classes.Count, settings.Extraction.Examples, new PortableRandom(setup.Seed, 3), distinct: true);
        _regionIds = [.. setup.Classes.Select(SiteSetup.LabelId)];
        Lineage = (uint)ModelHash;
    }

    /// <summary>Where the network began.</summary>
    public uint Lineage { get; }

    private ulong ModelHash => PacketWriter.ContentHash(MemoryMarshal.AsBytes(_model.Parameters));

    /// <summary>Keeps a row [features…, value].</summary>
    public void Add(float[] row, int region) => _examples.Add(row, region);

    /// <summary>The packet for a request; null where nothing of it is known well enough.</summary>
    public byte[]? Answer(KnowledgeRequest request)
    {
        var extractor = new RegionExtractor(
            _settings.Extraction with
            {
                BudgetBytes = Math.Min(request.BudgetBytes, _settings.Extraction.BudgetBytes),
            }
        );
        ClassKnowledge[] known =
        [
            .. request
                .Classes.Select(wanted => Array.IndexOf(_regionIds, wanted.LabelId))
                .Where(region => region >= 0)
                .Select(region => extractor.Extract(_regionIds[region], region, _model, _examples, _random))
                .OfType<ClassKnowledge>(),
        ];
        return known.Length == 0
            ? null
            : PacketWriter.Write(
                new KnowledgePacket
                {
                    ModelHash = ModelHash,
                    Lineage = Lineage,
                    Cut = _setup.Cut,
                    InputContract = _setup.InputContract,
                    Inputs = _setup.RowSize,
                    CreatedMilliseconds = _clock.GetUtcNow().ToUnixTimeMilliseconds(),
                    Classes = known,
                }
            );
    }

    /// <summary>What the site tells the directory: of each region how many rows, and how often its prediction lies in the right one.</summary>
    public SiteRecord Record(long batches, Func<int, double> count, Func<int, double> recall) =>
        new()
        {
            Site = _setup.Name,
            ModelHash = ModelHash,
            Lineage = Lineage,
            InputContract = _setup.InputContract,
            Batches = batches,
            Classes = [.. _examples.Classes.Select(region => ClassRecord.Of(_regionIds[region], count(region), recall(region)))],
        };

    void IRemembered.Write(SnapshotWriter writer) => ((IRemembered)_examples).Write(writer);

    void IRemembered.Read(SnapshotReader reader) => ((IRemembered)_examples).Read(reader);
}
