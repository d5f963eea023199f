using FlameEdge.Topology;

namespace FlameEdge.JobFile.Reading;

/// <summary>Reads a job's settings for the controller: the section <c>fleet</c>, and a role's <c>needs</c>.</summary>
internal static class FleetReader
{
    private static readonly string[] s_architectures = ["x64", "arm64"];
    private static readonly string[] s_powers = ["mains", "battery", "solar"];

    // A model is tried on live data for a day, and agents need time to collect new rows.
    private static readonly TimeSpan s_shortestRepeat = TimeSpan.FromHours(1);
    private static readonly TimeSpan s_longestRepeat = TimeSpan.FromDays(90);
    private const int MaxCanaries = 100;

    public static FleetSpec Fleet(SpecMapping? node, SpecProblems problems)
    {
        var basis = new FleetSpec();
        if (node is null)
        {
            return basis;
        }

        var fields = new Fields(node, "fleet", JobKeys.Fleet, problems);
        return new()
        {
            Deadline = fields.Duration("deadline"),
            Lease = fields.Duration("lease") ?? basis.Lease,
            Retries = fields.Whole("retries", 0, 1000) ?? basis.Retries,
            Patience = fields.Duration("patience"),
            Repeat = Repeat(fields),
            Canary = fields.Whole("canary", 1, MaxCanaries),
        };
    }

    private static TimeSpan? Repeat(Fields fields)
    {
        var pause = fields.Duration("repeat");
        if (pause is null || (pause >= s_shortestRepeat && pause <= s_longestRepeat))
        {
            return pause;
        }

        // The scalar is not null, because the pause was read from it.
        fields.Wrong(fields.Scalar("repeat")!, "repeat", "a time from 1h to 90d");
        return null;
    }

    public static NeedsSpec Needs(SpecMapping? node, SpecProblems problems)
    {
        if (node is null)
        {
            return new();
        }

        var fields = new Fields(node, "needs", JobKeys.Needs, problems);
        return new()
        {
            MemoryBytes = fields.Bytes("memory"),
            StorageBytes = fields.Bytes("storage"),
            Threads = fields.Whole("threads", 1, 1024),
            Architecture = fields.OneOf("architecture", s_architectures),
            Power = fields.OneOf("power", s_powers),
            DailyBytes = fields.Bytes("dailyBytes"),
            Labels = fields.Mapping("labels") is { } labels
                ? TopologyReader
                    .Texts(fields, "labels", labels)
                    .DistinctBy(entry => entry.Key.Text)
                    .ToDictionary(entry => entry.Key.Text, entry => entry.Value.Text, StringComparer.Ordinal)
                : new Dictionary<string, string>(StringComparer.Ordinal),
        };
    }
}
