using FlameEdge.Testing;
using FlameEdge.Topology;

namespace FlameEdge.Mqtt.Tests.Lines;

/// <summary>A job and its lines, drawn from a seed. All workers but the top aggregator have a line.</summary>
internal sealed record LineDraw(int Seed, string Graph, int ModelBytes, string Codec, int BytesPerSecond, double Loss)
{
    public const int Rounds = 4;

    // The time for one model, which limits how long a test takes.
    private const int LongestSeconds = 45;

    private static readonly Dictionary<string, Codecs> s_codecs = new(StringComparer.Ordinal)
    {
        ["none"] = new(CodecSpec.Plain, 1, CodecSpec.Plain, 1),
        ["int8 and float16"] = new(new() { Values = ValueKind.Quantized }, 0.26, new() { Values = ValueKind.Float16 }, 0.5),
        ["top-k and delta"] = new(
            new() { TopShare = 0.01, Values = ValueKind.Quantized },
            0.01,
            new() { IsDelta = true, Values = ValueKind.Quantized },
            1 // The first model is whole.
        ),
    };

    /// <summary>The time that the bytes of the slowest round need, when each crosses its lines once.</summary>
    public TimeSpan LineTime
    {
        get
        {
            var (_, up, _, down) = s_codecs[Codec];

            // The broker forwards a packet when it has all of it. In a ring of three, a member sends and gets 4/3 models; in one of two, 1.
            var models = Graph switch
            {
                "flat" => down + up,
                "tree" => (3 * down) + (4 * up),
                "ring" => 2 + (2 * 4 / 3.0),
                _ => down + 2 + 2 + up,
            };
            return TimeSpan.FromSeconds(models * ModelBytes / BytesPerSecond);
        }
    }

    public TimeSpan Deadline => (2 * LineTime) + TimeSpan.FromSeconds(30);

    public static LineDraw Of(int seed)
    {
        var random = new Random(seed);
        var graph = ((string[])["flat", "tree", "ring", "hybrid"])[seed % 4];
        var bytes = Between(1000, 2_000_000);
        var codec = graph is "flat" or "tree" ? s_codecs.Keys.ElementAt(random.Next(s_codecs.Count)) : "none";
        var slowest = Math.Max(4000, bytes / LongestSeconds);
        return new(seed, graph, bytes, codec, Between(slowest, Math.Max(50_000, 4 * slowest)), random.Next(2) * Between(5, 50) / 1000.0);

        int Between(int least, int most) => (int)(least * Math.Pow((double)most / least, random.NextDouble()));
    }

    public JobPlan ToPlan()
    {
        var rounds = new RoundSpec { Count = Rounds, Deadline = Deadline };
        var plan = Graph switch
        {
            "flat" => TestJobs.Flat(3, rounds, LineJob.Training),
            "tree" => TestJobs.Tree(4, 2, rounds, LineJob.Training),
            "ring" => TestJobs.Ring(3, rounds, LineJob.Training),
            _ => TestJobs.Hybrid(4, 2, rounds, LineJob.Training),
        };
        var (up, _, down, _) = s_codecs[Codec];
        var channels = plan.Job.Graph.Channels.Select(channel => channel with { UpCodec = up, DownCodec = down });
        return new(plan.Job with { Graph = plan.Job.Graph with { Channels = [.. channels] } }, plan.Workers);
    }

    /// <summary>Each share is the size of a message over that of the plain model.</summary>
    private sealed record Codecs(CodecSpec Up, double UpShare, CodecSpec Down, double DownShare);
}
