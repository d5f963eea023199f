using System.Runtime.InteropServices;
using FlameEdge.Collaborative.Directory;
using FlameEdge.Collaborative.Networks;
using FlameEdge.Collaborative.Packets;
using FlameEdge.Collaborative.Snapshots;
using FlameEdge.Models;

namespace FlameEdge.Collaborative.Regression;

/// <summary>
/// The helping part of a site that predicts a number. It stores distinct rows of each region, reports its knowledge, and extracts it on
/// request.
/// </summary>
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
        _examples = new ExampleStore(setup.Classes.Count, settings.Extraction.Examples, new PortableRandom(setup.Seed, 3), distinct: true)
        {
            Floor = setup.Floor,
        };
        _regionIds = [.. setup.Classes.Select(SiteSetup.LabelId)];
        Lineage = (uint)ModelHash;
    }

    /// <summary>A short hash of the network's initial parameters.</summary>
    public uint Lineage { get; }

    private ulong ModelHash => PacketWriter.ContentHash(MemoryMarshal.AsBytes(_model.Parameters));

    /// <summary>Keeps a row [features…, value].</summary>
    public void Add(float[] row, int region) => _examples.Add(row, region);

    /// <summary>Returns the packet for a request, or null if no requested region is known well enough.</summary>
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

    /// <summary>Returns the site's record for the directory, with the row count and the recall of each region.</summary>
    public SiteRecord Record(long batches, Func<int, double> count, Func<int, double> recall) =>
        new()
        {
            Site = _setup.Name,
            ModelHash = ModelHash,
            Lineage = Lineage,
            InputContract = _setup.InputContract,
            Batches = batches,
            Classes =
            [
                .. _examples.Classes.Select(region => ClassRecord.Of(_regionIds[region], count(region), recall(region), _setup.Floor)),
            ],
        };

    void IRemembered.Write(SnapshotWriter writer) => ((IRemembered)_examples).Write(writer);

    void IRemembered.Read(SnapshotReader reader) => ((IRemembered)_examples).Read(reader);
}
