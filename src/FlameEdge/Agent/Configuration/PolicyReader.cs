using System.Text.Json;
using FlameEdge.Control.Fleet;
using FlameEdge.JobFile.Reading;
using FlameEdge.Topology;

namespace FlameEdge.Agent.Configuration;

/// <summary>Reads a policy file. An unknown key is a problem, because it would be a limit that is not enforced.</summary>
internal static class PolicyReader
{
    private static readonly string[] s_keys =
    [
        "programs",
        "jobs",
        "controllers",
        "operators",
        "requireSigned",
        "most",
        "configKeys",
        "history",
        "leastRows",
    ];

    private static readonly string[] s_limits =
    [
        .. from key in ConfigKeys.All where key.Path.StartsWith("limits.", StringComparison.Ordinal) select key.Path["limits.".Length..],
    ];

    /// <summary>The policy; null if the file has problems.</summary>
    public static AgentPolicy? Read(string path, SpecProblems problems)
    {
        if (RootOf(path, problems) is not { } root)
        {
            return null;
        }

        if (FieldValue.Of("policy", root, problems).Mapping(s_keys, """a mapping such as { "jobs": ["plant-*"] }""") is not { } fields)
        {
            return null;
        }

        var policy = new AgentPolicy
        {
            Programs = fields.Value("programs")?.Texts("""["trainer"]"""),
            Jobs = fields.Value("jobs")?.Texts("""["plant-*"]"""),
            Controllers = fields.Value("controllers")?.Texts("""["boss"]"""),
            Operators = fields.Value("operators")?.Texts("""["admin"]"""),
            RequireSigned = fields.Given("requireSigned")?.Flag() == true,
            Most = fields.Value("most")?.Mapping(s_limits, """a mapping such as { "threads": 2 }""") is { } most ? LimitsOf(most) : new(),
            ConfigKeys = fields.Value("configKeys")?.Texts("""["labels.*"]"""),
            History = fields.Value("history")?.Flag(),
            LeastRows = fields.Whole("leastRows", 1) ?? RowFloor.Usual.Rows,
        };
        if (policy.RequireSigned && (policy.Controllers is null || policy.Operators is null))
        {
            problems.Add(root, "'requireSigned' needs the names whose signatures are accepted: list 'controllers' and 'operators'");
        }

        return problems.Count == 0 ? policy : null;
    }

    private static SpecNode? RootOf(string path, SpecProblems problems)
    {
        if (SpecFile.ReadBytes(path, problems) is not { } bytes)
        {
            return null;
        }

        try
        {
            // Released agents start with a repeated key, and take its last value. Only the lenient parser does that.
            var syntax = new SpecProblems();
            return JsonSpecReader.Read(bytes, path, syntax) is { } root && syntax.Count == 0 ? root : SettingsItem.Parse(bytes);
        }
        catch (JsonException error)
        {
            problems.Add(new SpecPosition(path), error.Message.TrimEnd('.'));
            return null;
        }
    }

    // An owner may go below the ranges of the configuration, as with "workers": 0.
    private static AgentLimits LimitsOf(Fields most) =>
        new()
        {
            MemoryBytes = most.Value("memoryBytes")?.Bytes(0, long.MaxValue),
            StorageBytes = most.Value("storageBytes")?.Bytes(0, long.MaxValue),
            Threads = most.Whole("threads", 0),
            LargestBatch = most.Whole("largestBatch", 0),
            LargestPacketBytes = (int?)most.Value("largestPacketBytes")?.Bytes(0, int.MaxValue),
            WindowBytes = (int?)most.Value("windowBytes")?.Bytes(0, int.MaxValue),
            DailyBytes = most.Value("dailyBytes")?.Bytes(0, long.MaxValue),
            IsMetered = most.Value("isMetered")?.Flag(),
            Power = most.Value("power")?.Quoted()?.ToLowerInvariant(),
            LeastBatteryPercent = most.Whole("leastBatteryPercent", 0),
            TrainingWindows = most.Value("trainingWindows")?.Texts("""["22:00-06:00"]"""),
            TemperatureLimitCelsius = most.Whole("temperatureLimitCelsius", 0),
            Workers = most.Whole("workers", 0),
        };
}
