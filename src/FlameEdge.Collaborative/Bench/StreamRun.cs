using System.Globalization;
using FlameEdge.Collaborative.Boosting;
using FlameEdge.Collaborative.Directory;
using FlameEdge.Collaborative.Networks;
using FlameEdge.Collaborative.Packets;
using FlameEdge.Collaborative.Significance;
using FlameEdge.Collaborative.Stored;
using FlameEdge.Collaborative.Streams;

namespace FlameEdge.Collaborative.Bench;

/// <summary>Runs a stored stream through sites in memory, with packets as bytes and a delay counted in batches.</summary>
internal sealed class StreamRun
{
    private const int RequestBytes = 48;
    private const int ShownBefore = 10;
    private readonly StreamData _data;
    private readonly RunOptions _options;
    private readonly HelperDirectory _directory;
    private readonly Site[] _sites;
    private readonly int[] _position;
    private readonly List<Delivery> _underway = [];
    private readonly Dictionary<ulong, int> _offered = [];
    private readonly Dictionary<ulong, string> _names;
    private readonly List<StoryLine> _events = [];
    private float[] _start = [];
    private long _bytes;

    /// <summary>Creates the sites, with common or separate initial parameters.</summary>
    public StreamRun(StreamData data, RunOptions options)
    {
        _data = data;
        _options = options;
        _directory = new HelperDirectory("directory", options.Directory, TimeProvider.System);
        _names = data.Base.ClassNames.ToDictionary(SiteSetup.LabelId);
        _sites = [.. data.Base.Sites.Select(site => NewSite(site.Site))];
        _position = new int[_sites.Length];
    }

    /// <summary>The workload's accuracies, bytes and decisions.</summary>
    public RunResult Run(StreamWorkload workload, CancellationToken cancellationToken = default)
    {
        var result = new RunResult([.. workload.Streams.Select(_ => new List<double>())]);
        foreach (var stream in workload.Streams)
        {
            Pretrain(stream.Site, _data.Base.Sites[stream.Site].PretrainBatches, stream.Site == 0 ? result.Before : []);
        }

        for (var batch = 0; batch < workload.Batches; batch++)
        {
            cancellationToken.ThrowIfCancellationRequested();
            for (var i = 0; i < workload.Streams.Count; i++)
            {
                var stream = workload.Streams[i];
                Advance(workload, stream, batch, result);
                result.Accuracies[i].Add(TargetAccuracy(stream, batch));
            }
        }

        result.PayloadBytes = _bytes;
        result.Events.AddRange(_events);
        return result;
    }

    /// <summary>The networks of all sites.</summary>
    public IReadOnlyList<DenseNetwork> Networks => [.. _sites.Select(site => site.Ensemble.Model).Cast<DenseNetwork>()];

    /// <summary>Lets every site but one learn the next batch of its own rows.</summary>
    public void CycleAll(int except)
    {
        for (var site = 0; site < _sites.Length; site++)
        {
            if (site != except)
            {
                Learn(site, Cycle(site), asks: false);
            }
        }
    }

    /// <summary>Lets a stream's site learn one batch without asking for help.</summary>
    public void LearnBatch(SiteStream stream, int batch) => Learn(stream.Site, Rows(stream, batch), asks: false);

    /// <summary>
    /// Lets a stream's site learn a batch together with the next batches of all other sites, as if it had their rows. Before the change
    /// (null stream), it uses its own next batch.
    /// </summary>
    public void LearnTogether(SiteStream? stream, int batch)
    {
        var others = Enumerable.Range(0, _sites.Length).Where(site => stream is null || site != stream.Site).SelectMany(Cycle).ToArray();
        Learn(stream?.Site ?? 0, stream is null ? others : [.. Rows(stream, batch), .. others], asks: false);
    }

    /// <summary>Macro accuracy of a stream's site on the classes that are present in a batch.</summary>
    public double TargetAccuracy(SiteStream stream, int batch) =>
        Accuracy(stream.Site, StreamData.Present(_data.Base.Sites[stream.Site], stream, batch));

    // A site asks for help only from the batch at which its data change. Before that there is nothing to compare.
    private void Advance(StreamWorkload workload, SiteStream stream, int batch, RunResult result)
    {
        Deliver(stream.Site, batch);
        if (batch == _options.DelayBatches)
        {
            Write(stream.Site, batch);
        }

        var change = stream.Phases.Count == 0 ? 0 : stream.Phases[0].Batch;
        var step = Learn(stream.Site, Rows(stream, batch), asks: batch >= change);
        result.Steps.Add((batch, step));
        if (step.Alarm)
        {
            result.Alarms.Add(batch);
            AddEvent(batch, "drift", stream.Site, "more errors than before");
        }

        result.Verdicts.AddRange(step.Verdicts);
        foreach (var verdict in step.Verdicts)
        {
            _directory.Take(verdict);
            AddEvent(
                batch,
                "verdict",
                stream.Site,
                $"{NameOf(verdict.LabelId)} from {verdict.Helper}: {(verdict.IsAccepted ? "in use" : Reason(verdict))}"
            );
        }

        var hop = workload.Streams.Count(other => other.Phases.Count > 0 && other.Phases[0].Batch <= batch) - 1;
        foreach (var request in step.Requests)
        {
            Serve(request, workload, batch, hop);
        }
    }

    private IReadOnlyList<int> Rows(SiteStream stream, int batch) => _data.RowsOf(stream, batch);

    // When a class is new, the baseline methods copy a part of site 1's network into the target's, without testing the effect.
    private void Write(int site, int batch)
    {
        if (_options.Transfer == Transfer.None)
        {
            return;
        }

        BringUp(1, batch);
        var model = _sites[site].Ensemble.Model;
        var helper = _sites[1].Ensemble.Model;
        var parameters = model.Parameters.ToArray();
        _bytes += RequestBytes;
        switch (_options.Transfer)
        {
            case Transfer.OutputRow:
                foreach (var label in _data.Base.Roles.New)
                {
                    CopyRow(helper, parameters, label);
                }

                break;
            case Transfer.AlignedDelta:
                WriteDeltas(site, parameters);
                break;
            default:
                helper.Parameters.CopyTo(parameters);
                _bytes += 4 * parameters.Length;
                break;
        }

        model.Load(parameters);
    }

    private void CopyRow(ISiteModel helper, float[] parameters, int label)
    {
        var last = helper.Layers[^1];
        last.Row(helper.Parameters, label).CopyTo(parameters.AsSpan(last.Offset + (label * last.Inputs)));
        parameters[last.BiasOffset + label] = last.Biases(helper.Parameters)[label];
        _bytes += 4 * (last.Inputs + 1);
    }

    private void WriteDeltas(int site, float[] parameters)
    {
        var record = _sites[site].Record();
        var packet = _sites[1]
            .Help(
                new KnowledgeRequest
                {
                    Target = Name(site),
                    Classes =
                    [
                        .. _data.Base.Roles.New.Select(label => new ClassDemand(SiteSetup.LabelId(_data.Base.ClassNames[label]), 1)),
                    ],
                    Counts = new Dictionary<ulong, double>(),
                    InputContract = record.InputContract,
                    Lineage = record.Lineage,
                }
            );
        if (packet is null || PacketReader.Read(packet).Knowledge is not { } knowledge)
        {
            return;
        }

        // Count only the deltas. The packet also carries a specialist, which is not used here.
        _bytes +=
            packet.Length
            - PacketWriter.Write(knowledge with { Classes = [.. knowledge.Classes.Select(known => known with { Aligned = null })] }).Length;
        foreach (var known in knowledge.Classes.Where(known => known.Aligned is not null))
        {
            var label = _data.Base.Roles.New.First(label => SiteSetup.LabelId(_data.Base.ClassNames[label]) == known.LabelId);
            _sites[site].Ensemble.Model.Load(parameters);
            AlignedExtractor.Apply(known.Aligned!, _sites[site].Ensemble.Model, _start, label)?.CopyTo(parameters, 0);
        }
    }

    private Site NewSite(int site)
    {
        var isTarget = site == 0;
        int[] widths =
            isTarget || _options.HelperHidden is null
                ? [.. _data.Base.Model.Layers]
                : [_data.Base.Model.Layers[0], .. _options.HelperHidden, _data.Base.Model.Layers[^1]];
        var start = (ulong)_data.Base.Seed + (_options.HasCommonStart ? 0 : (ulong)site * 1000);
        var setup = new SiteSetup
        {
            Name = Name(site),
            Classes = _data.Base.ClassNames,
            SampleShape = _data.Rows.SampleShape,
            Inputs = _data.Base.Dataset,
            Seed = (ulong)((_data.Base.Seed * 100) + site),
        };
        var model = DenseNetwork.Drawn(start, widths, weightDecay: _data.Base.WeightDecay);
        if (isTarget)
        {
            _start = model.Parameters.ToArray();
        }

        var engine = isTarget ? _options.TargetEngine : _options.HelperEngine;
        return new Site(
            setup,
            engine?.Invoke(model) ?? model,
            _options.Settings with
            {
                ReplayPerClass = _data.Base.ReplayPerClass,
                ReplayedRows = _data.Base.ReplayedPerStep,
            },
            TimeProvider.System
        )
        {
            IsAsking = false,
        };
    }

    private void Pretrain(int site, int batches, List<double> accuracies)
    {
        while (_sites[site].Batches < batches)
        {
            Learn(site, Cycle(site), asks: false);
            if (site == 0 && _sites[site].Batches > batches - ShownBefore)
            {
                accuracies.Add(Accuracy(site, [.. _data.Base.Sites[site].Classes]));
            }
        }
    }

    private SiteStep Learn(int site, IReadOnlyList<int> rows, bool asks)
    {
        _sites[site].IsAsking = asks;
        return _sites[site].Learn(_data.Rows.Features(rows), _data.Rows.Labels(rows));
    }

    private IReadOnlyList<int> Cycle(int site) => _data.Cycle(site, _position[site]++);

    private void Deliver(int site, int batch)
    {
        foreach (var delivery in _underway.Where(delivery => delivery.Site == site && delivery.Batch <= batch).ToArray())
        {
            _underway.Remove(delivery);
            if (delivery.Packet is null)
            {
                _sites[site].Decline(delivery.Label);
            }
            else
            {
                _sites[site].Deliver(delivery.Packet, delivery.Helper);
            }
        }
    }

    private void Serve(KnowledgeRequest request, StreamWorkload workload, int batch, int hop)
    {
        _bytes += RequestBytes;
        var target = SiteOf(request.Target);
        if (!request.WantsModel)
        {
            AddEvent(batch, "drift", target, $"rows of {Named(request)}, hardly or never seen here");
        }

        AddEvent(batch, "request", target, request.WantsModel ? "a whole model" : Named(request));
        if (_options.Offers is not null && workload.Offers?.GetValueOrDefault(_options.Offers) is { } offers)
        {
            foreach (var demand in request.Classes)
            {
                Offer(offers, request with { Classes = [demand] }, target, batch);
            }

            return;
        }

        foreach (var site in Candidates(workload, hop, target))
        {
            BringUp(site, batch);
            _directory.Publish(_sites[site].Record());
        }

        var ranked = _directory.Ask(request);
        if (request.WantsModel)
        {
            if (ranked.Count > 0)
            {
                Send(target, ranked[0].Site, Help(SiteOf(ranked[0].Site), request, batch), 0, batch);
            }

            return;
        }

        foreach (
            var group in request.Classes.GroupBy(demand => ranked.FirstOrDefault(helper => helper.Classes.Contains(demand.LabelId))?.Site)
        )
        {
            ServeFrom(group.Key, request with { Classes = [.. group] }, target, batch);
        }
    }

    private void ServeFrom(string? helper, KnowledgeRequest request, int target, int batch)
    {
        var packet = helper is null ? null : Help(SiteOf(helper), request, batch);
        if (packet is null)
        {
            foreach (var demand in request.Classes)
            {
                Send(target, "", null, demand.LabelId, batch);
            }

            return;
        }

        // A packet exists only if there is a helper, so the helper is not null.
        Send(target, helper!, _options.IsUntrained ? Faults.Apply("random", packet, () => null, (ulong)_data.Base.Seed) : packet, 0, batch);
    }

    // The workload's stored offers are served in order, one class at a time. All come from site 1, which knows the new classes.
    private void Offer(IReadOnlyList<string?> offers, KnowledgeRequest request, int target, int batch)
    {
        var label = request.Classes[0].LabelId;
        var taken = _offered.GetValueOrDefault(label);
        _offered[label] = taken + 1;
        var packet = taken < offers.Count ? Help(1, request, batch) : null;
        Send(
            target,
            Name(1),
            packet is null
                ? null
                : Faults.Apply(offers[taken], packet, () => OtherClass(1, request, batch), (ulong)((_data.Base.Seed * 1000) + taken)),
            label,
            batch
        );
    }

    private int[] Candidates(StreamWorkload workload, int hop, int target) =>
        workload.Streams.Count > 1
            ? [hop == 0 ? 1 : workload.Streams[hop - 1].Site]
            : [.. Enumerable.Range(0, _sites.Length).Where(site => site != target)];

    // Sites without a stream of their own catch up only when they are asked.
    private void BringUp(int site, int batch)
    {
        var own = _data.Base.Sites[site].PretrainBatches + batch;
        while (_sites[site].Batches < own && _position[site] < own)
        {
            Learn(site, Cycle(site), asks: false);
        }
    }

    private byte[]? Help(int site, KnowledgeRequest request, int batch)
    {
        BringUp(site, batch);
        return _sites[site].Help(request);
    }

    private byte[]? OtherClass(int site, KnowledgeRequest request, int batch)
    {
        var other = _data
            .Base.Sites[site]
            .Classes.Where(known => !_data.Base.Roles.New.Contains(known))
            .Select(known => SiteSetup.LabelId(_data.Base.ClassNames[known]))
            .First();
        return Help(site, request with { Classes = [new ClassDemand(other, 1)] }, batch);
    }

    private void Send(int target, string helper, byte[]? packet, ulong label, int batch)
    {
        _bytes += packet?.Length ?? 0;
        if (packet is not null)
        {
            AddEvent(batch + _options.DelayBatches, "packet", target, $"{packet.Length} bytes from {helper}");
        }

        _underway.Add(new Delivery(target, batch + _options.DelayBatches, packet, helper, label));
    }

    private void AddEvent(int batch, string kind, int site, string text) => _events.Add(new StoryLine(batch + 1, kind, Name(site), text));

    private string Named(KnowledgeRequest request) => string.Join(", ", request.Classes.Select(demand => NameOf(demand.LabelId)));

    private string NameOf(ulong label) => _names.GetValueOrDefault(label, "?");

    private static string Reason(Verdict verdict) =>
        string.Concat(
            verdict
                .Refusal.ToString()!
                .Select(
                    (letter, i) => char.IsUpper(letter) && i > 0 ? $" {char.ToLowerInvariant(letter)}" : $"{char.ToLowerInvariant(letter)}"
                )
        );

    private static string Name(int site) => $"site-{site}";

    private static int SiteOf(string name) => int.Parse(name.AsSpan("site-".Length), CultureInfo.InvariantCulture);

    private double Accuracy(int site, int[] present)
    {
        var test = _data.Test(site);
        return new TestRows(test.Features, test.Labels, present).Accuracy(_sites[site].Predict(test.Features), _data.Base.ClassNames.Count);
    }

    private sealed record Delivery(int Site, int Batch, byte[]? Packet, string Helper, ulong Label);
}
