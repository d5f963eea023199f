using FlameEdge.Collaborative.Live;
using FlameEdge.Collaborative.Messages;
using FlameEdge.Models.Description;
using FlameEdge.Telemetry;
using FlameEdge.Topology;

namespace FlameEdge.Benchmarks.Canoe.Real;

/// <summary>Plays a case through two live sites in memory, with the job of docs/canoe-live.md.</summary>
internal sealed class PlayedCase
{
    private const string Device = "all";
    private const string Fault = "fault";
    private readonly MachineCase _case;
    private readonly int _seed;
    private readonly DataDescription _description;
    private readonly SharedSite _helper;

    /// <summary>Lets the helper learn its labelled rows.</summary>
    public PlayedCase(MachineCase played, int seed)
    {
        _case = played;
        _seed = seed;
        _description = DescriptionOf([.. played.Target.Usual, .. played.Helpers[0].Usual]);
        (_helper, var rows) = Open("site_0", collaborates: true, played.Helpers[0].Usual);
        Answer(_helper, rows, played.Helpers[0].Labelled);
    }

    /// <summary>What a target names with so many labels of the fault.</summary>
    /// <param name="labels">The number of its labelled rows.</param>
    /// <param name="collaborates">False for a site that asks no neighbour.</param>
    /// <param name="hasFaultInUsual">True to make a tenth of its usual windows show the fault.</param>
    public CaseScore Play(int labels, bool collaborates, bool hasFaultInUsual = false)
    {
        var target = _case.Target;
        float[][] usual = [.. target.Usual, .. target.Labelled.Take(hasFaultInUsual ? target.Usual.Length / 10 : 0)];
        var (site, rows) = Open("site_1", collaborates, usual);
        var bytes = 0;
        foreach (var request in site.TakeRequests())
        {
            if (_helper.Help(RequestMessage.Read(RequestMessage.Write(request), site.Name)) is { } packet)
            {
                bytes = packet.Length;
                site.Deliver(packet, _helper.Name);
            }
        }

        Answer(site, rows, [.. target.Labelled.Take(labels)]);
        var hasHintsOnly = false;
        site.WithRelative(relative => hasHintsOnly = relative.HintsOnly.Any());
        return Score(withHints: true) with { Alarms = Score(withHints: false) };

        CaseScore Score(bool withHints) =>
            new(
                _case.Set,
                Share(rows, target.Fault, withHints),
                Share(rows, target.Healthy, withHints),
                Share(rows, target.Other, withHints),
                hasHintsOnly,
                bytes
            );
    }

    /// <summary>True if the helper offers a specialist after people have marked a time in the middle of its healthy windows.</summary>
    public bool LendsHealthyTime()
    {
        float[][] healthy = [.. _case.Helpers[0].Usual, .. _case.Helpers[0].Healthy];
        var (site, rows) = Open("site_0", collaborates: true, healthy);
        Answer(site, rows, [.. healthy.Skip(healthy.Length / 2).Take(healthy.Length / 4)]);
        return site.Known(0, static name => name)[1].CanHelp == true;
    }

    private static double Share(LiveRows rows, float[][] windows, bool withHints) =>
        windows.Length == 0
            ? double.NaN
            : windows.Average(window =>
                rows.Name(Device, window) switch
                {
                    { Class: Fault, IsGuess: false, Confidence: > 0.5 } => 1,
                    { Hint.Class: Fault } when withHints => 1,
                    _ => 0,
                }
            );

    private static void Answer(SharedSite site, LiveRows rows, float[][] windows)
    {
        rows.Learn(windows.Length == 0 ? [] : [new(Device, Fault, 1, windows)]);
        site.Review();
        while (rows.Take() is { } batch)
        {
            site.Learn(batch);
        }
    }

    // The common scale, as the sites agree on it.
    private static DataDescription DescriptionOf(float[][] usual) =>
        new()
        {
            Classes = ["ok", Fault],
            Standardize = "given",
            Features = [.. Enumerable.Range(0, usual[0].Length).Select(value => FeatureOf(usual, value))],
        };

    private static DescribedFeature FeatureOf(float[][] usual, int value)
    {
        double[] column = [.. usual.Select(row => (double)row[value]).Where(double.IsFinite).DefaultIfEmpty()];
        var mean = column.Average();
        var deviation = Math.Sqrt(column.Average(one => (one - mean) * (one - mean)));
        return new()
        {
            Column = $"value-{value} mean",
            Mean = [mean],
            Deviation = [deviation > 0 ? deviation : 1],
        };
    }

    private (SharedSite Site, LiveRows Rows) Open(string name, bool collaborates, float[][] usual)
    {
        var site = SharedSite.Of(JobOf(collaborates), name, _description, 0, TimeProvider.System);
        var rows = new LiveRows("machines", new RowMaker(_description), site, TimeProvider.System);
        rows.Begin(new([.. _description.Features.Select(static feature => feature.Column)], string.Empty));
        rows.SetUsual(Device, [.. usual.Select(static window => new UsualWindow(window, IsOld: true))]);
        return (site, rows);
    }

    private JobSpec JobOf(bool collaborates)
    {
        var text = $$"""
            {
              "job": "machines", "seed": {{_seed}},
              "topology": {
                "roles": [{ "name": "site", "isDataConsumer": true }],
                "channels": [
                  { "name": "metadata", "pair": ["site", "site"], "funcTags": { "site": ["announce"] } },
                  { "name": "packet", "pair": ["site", "site"], "funcTags": { "site": ["exchange"] } }
                ]
              },
              "datasets": ["helper", "target"],
              "model": { "kind": "mlp", "hidden": [64, 32] },
              "canoe": { "live": true, "preset": "sensors"{{(collaborates ? "" : ", \"collaborates\": false")}} }
            }
            """;
        var problems = new SpecProblems();
        using var json = System.Text.Json.JsonDocument.Parse(text);
        return Control.Jobs.Texts.JobText.Read(json.RootElement, problems)
            ?? throw new InvalidOperationException(problems.All[0].ToString());
    }
}

/// <summary>What a target has named. Shares are from 0 to 1, NaN without such windows.</summary>
/// <param name="Set">The case's set.</param>
/// <param name="Recall">Share of the fault's windows that got its name.</param>
/// <param name="False">The same of healthy windows.</param>
/// <param name="Other">The same of other changes.</param>
/// <param name="HasHintsOnly">True if the borrowed specialist raises no alarm here.</param>
/// <param name="Bytes">Size of the packet.</param>
internal sealed record CaseScore(string Set, double Recall, double False, double Other, bool HasHintsOnly, int Bytes)
{
    /// <summary>The same for windows that raise an alarm, without hints.</summary>
    public CaseScore? Alarms { get; init; }
}
