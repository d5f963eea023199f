using FlameEdge.Collaborative;
using FlameEdge.Collaborative.Boosting;
using FlameEdge.Collaborative.Directory;
using FlameEdge.Collaborative.Live;
using FlameEdge.Collaborative.Messages;
using FlameEdge.Models.Description;
using FlameEdge.Telemetry;
using FlameEdge.Testing;
using FlameEdge.Topology;
using Microsoft.Extensions.Time.Testing;

namespace FlameEdge.Tests.Collaborative.Relative;

/// <summary>A live site with the job's default settings, driven as its role drives it.</summary>
internal sealed class TestSite
{
    public const string Device = "comp";
    public static readonly string[] Classes = ["ok", "leak", "bearing"];

    private readonly List<AnsweredWindows> _answers = [];

    /// <param name="number">Chooses its name and its machine.</param>
    /// <param name="settings">More keys of the job's section <c>canoe</c>, each behind a comma.</param>
    /// <param name="time">The clock.</param>
    public TestSite(int number, string settings = "", FakeTimeProvider? time = null, string[]? fields = null, RowFloor floor = default)
    {
        var description = fields is null ? Description : Description with { Features = [.. fields.Select(FeatureOf)] };
        Time = time ?? new();
        Machine = new(number);
        Job = JobOf(settings);
        Site = SharedSite.Of(Job, $"site_{number}", description, 0, Time, floor);
        Rows = new("plant", new RowMaker(description), Site, Time) { AgentOf = static worker => worker.Replace("site_", "box-") };
        Rows.Begin(new([.. description.Features.Select(static feature => feature.Column)], string.Empty));
    }

    public static DataDescription Description { get; } =
        new()
        {
            Classes = Classes,
            Standardize = "given",
            Features = [.. Compressor.Fields.Select(static (name, value) => FeatureOf(name, value))],
        };

    public FakeTimeProvider Time { get; }

    public JobSpec Job { get; }

    public Compressor Machine { get; }

    public SharedSite Site { get; }

    public LiveRows Rows { get; }

    /// <summary>All verdicts so far.</summary>
    public List<Verdict> Verdicts { get; } = [];

    /// <summary>The requests that labels have caused so far.</summary>
    public List<KnowledgeRequest> Requests { get; } = [];

    /// <summary>What it lacks, as one text.</summary>
    public string Needs => string.Join("; ", Site.Needs(40));

    /// <summary>A site whose machine has been healthy for hours, and that has so many labelled rows of a leak.</summary>
    public static TestSite Knowing(int number, int leaks)
    {
        var site = new TestSite(number);
        site.SetUsual(site.Machine.Windows(120, Compressor.Healthy));
        site.Answer("leak", site.Machine.Windows(leaks, Compressor.Leak));
        return site;
    }

    public void SetUsual(float[][] windows, bool areOld = true, string device = Device)
    {
        Rows.SetUsual(device, [.. windows.Select(window => new UsualWindow(window, areOld))]);
        Work();
    }

    public void Answer(string name, float[][] windows)
    {
        if (windows.Length > 0)
        {
            _answers.Add(new(Device, name, _answers.Count + 1, windows));
        }

        Rows.Learn(_answers);
        Work();
    }

    /// <summary>Does what is due.</summary>
    public void Work()
    {
        Verdicts.AddRange(Site.IsReviewDue ? Site.Review() : []);
        while ((Rows.Take() ?? (Site.HasPacket ? new(Array.Empty<float>(), Array.Empty<int>()) : null)) is { } batch)
        {
            var step = Site.Learn(batch);
            Verdicts.AddRange(step.Verdicts);
            Requests.AddRange(step.Requests);
        }
    }

    /// <summary>Sends its requests over the wire to the best of these helpers, and returns the packets that came.</summary>
    public List<byte[]> Borrow(params TestSite[] helpers)
    {
        List<byte[]> packets = [];
        var records = helpers.Select(helper => helper.Record() with { At = Time.GetUtcNow() }).ToList();
        foreach (var sent in Requests.Concat(Site.TakeRequests()).ToList())
        {
            var request = RequestMessage.Read(RequestMessage.Write(sent), Site.Name);
            if (
                HelperRanking.Rank(request, records, static _ => 0.5, Time.GetUtcNow(), CanoeTerms.DirectoryOf(Job.Canoe)) is [var best, ..]
            )
            {
                request = request with { Classes = [.. request.Classes.Where(demand => best.Classes.Contains(demand.LabelId))] };
                Site.NoteAnswer(request, best.Site);
                if (helpers.Single(helper => helper.Site.Name == best.Site).Site.Help(request) is { } packet)
                {
                    Site.Deliver(packet, best.Site);
                    packets.Add(packet);
                }
            }
        }

        Requests.Clear();
        Work();
        return packets;
    }

    /// <summary>Its record, as others read it.</summary>
    public SiteRecord Record() => RecordMessage.Read(RecordMessage.Write(Site.Record()), Site.Name, 1) with { At = Time.GetUtcNow() };

    /// <summary>The share of 200 windows with these shifts that a monitor would take for a class.</summary>
    public double ShareOf(string name, params float[][] shifts) =>
        Machine
            .Windows(200, shifts)
            .Average(window => Rows.Name(Device, window) is { IsGuess: false, Confidence: > 0.5 } named && named.Class == name ? 1 : 0);

    private static DescribedFeature FeatureOf(string name, int value) =>
        new()
        {
            Column = $"{name} mean",
            Mean = [25 * (value + 1)],
            Deviation = [2 * (value + 1)],
        };

    private static JobSpec JobOf(string settings) =>
        JobTexts.Sound(
            $$"""
            {
              "job": "plant",
              "topology": {
                "roles": [ { "name": "site", "isDataConsumer": true }, { "name": "directory" } ],
                {{Testing.CanoeJobs.WithDirectory}}
              },
              "datasets": ["one", "two"],
              "model": { "kind": "mlp", "hidden": [64, 32] },
              "canoe": { "live": true, "preset": "sensors" {{settings}} }
            }
            """
        );
}
