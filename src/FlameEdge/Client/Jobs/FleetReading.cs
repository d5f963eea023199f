using System.Text.Json;
using FlameEdge.Channels;
using FlameEdge.Channels.Presence;
using FlameEdge.Control.Fleet;
using FlameEdge.Control.Jobs;
using FlameEdge.Control.Profiles;
using FlameEdge.Diagnostics;
using FlameEdge.Topology;

namespace FlameEdge.Client.Jobs;

/// <summary>An agent as its retained messages show it.</summary>
/// <param name="Birth">The agent's birth message.</param>
/// <param name="State">The agent's state; null if it has reported none.</param>
/// <param name="Alive">The agent's alive message; null for none.</param>
internal sealed record AgentReading(AgentBirth Birth, AgentState? State, AliveNote? Alive)
{
    /// <summary>
    /// True if the controller has received nothing from the agent for a long time, although the broker shows it as connected.
    /// </summary>
    public bool IsSilent { get; init; }

    /// <summary>True if the controller gives the agent no work.</summary>
    public bool IsDrained { get; init; }

    /// <summary>True if the agent has not reported since this program's reconnect.</summary>
    public bool IsInDoubt { get; init; }

    public bool IsUp => !IsSilent && !IsInDoubt && Alive is { State: AliveNote.Online };

    /// <summary>The state that the agent reports while it is connected, otherwise "unknown", "disconnected" or "lost".</summary>
    public string Condition =>
        IsInDoubt && !IsSilent ? "unknown"
        : !IsUp
            ? State?.State == AgentCondition.Disconnected ? "disconnected"
                : "lost"
        : (State?.State ?? AgentCondition.Init).ToString().ToLowerInvariant();
}

/// <summary>Reads the fleet at the broker, or builds a hypothetical fleet from firmware profiles.</summary>
internal static class FleetReading
{
    public static IReadOnlyList<BulletinTopic> Topics { get; } =
    [
        BulletinTopic.AnyOfFleet(BulletinKind.Birth),
        BulletinTopic.AnyOfFleet(BulletinKind.State),
        BulletinTopic.AnyOfFleet(BulletinKind.Alive),
    ];

    /// <summary>The agents at the broker, by name.</summary>
    public static async Task<IReadOnlyList<AgentReading>> ReadAsync(OperatorSession session, CancellationToken cancellationToken)
    {
        var config = BulletinTopic.OfFleet(session.Controller, BulletinKind.Config);
        var notices = await session.ReadAsync([.. Topics, config], cancellationToken);
        var drained = ControllerConfigs.Of(session, notices, config).Draining;
        return
        [
            .. Of(notices, session.Senders)
                .Select(agent =>
                    agent with
                    {
                        IsSilent = session.Lost.Contains(agent.Birth.Agent),
                        IsDrained = drained.Contains(agent.Birth.Agent),
                    }
                ),
        ];
    }

    /// <summary>The agents in these messages. Ignores messages that an agent sends under another agent's name.</summary>
    /// <param name="notices">The retained messages by topic.</param>
    /// <param name="senders">The rules for which senders count as agents; null to accept all.</param>
    public static IReadOnlyList<AgentReading> Of(IReadOnlyDictionary<BulletinTopic, Bulletin> notices, SenderRules? senders = null)
    {
        var births = notices
            .Values.Where(notice => notice.Topic.Kind == BulletinKind.Birth)
            .Select(notice =>
                FleetJson.Read(notice.Json.Span, FleetJson.Default.AgentBirth) is { } birth
                && birth.Agent == notice.Topic.Agent?.Value
                && SafeName.IsSafe(birth.Agent)
                && senders?.MayWork(birth.Agent) != false
                    ? birth
                    : null
            )
            .OfType<AgentBirth>();
        return
        [
            .. births
                .OrderBy(birth => birth.Agent, StringComparer.Ordinal)
                .Select(birth => new AgentReading(
                    birth,
                    Find(birth, BulletinKind.State) is { } state
                    && FleetJson.Read(state.Json.Span, FleetJson.Default.AgentState) is { } reported
                    && reported.Agent == birth.Agent
                        ? reported
                        : null,
                    Find(birth, BulletinKind.Alive) is { } alive ? PresenceJson.ReadAlive(alive.Json.Span) : null
                )
                {
                    IsInDoubt = Find(birth, BulletinKind.Alive)?.IsInDoubt == true,
                }),
        ];

        Bulletin? Find(AgentBirth birth, BulletinKind kind) =>
            notices.GetValueOrDefault(BulletinTopic.OfFleet(new AgentId(birth.Agent), kind));
    }

    /// <summary>The names of the agents, controllers and tools whose alive messages show that they are not online.</summary>
    public static IEnumerable<string> Lost(IEnumerable<Bulletin> notices) =>
        from notice in notices
        where
            notice.Topic is { Kind: BulletinKind.Alive, Agent: not null }
            && PresenceJson.ReadAlive(notice.Json.Span) is { State: not AliveNote.Online }
        select notice.Topic.Agent!.Value.Value; // The where clause above ensures that the topic has an agent.

    /// <summary>The capacity that the connected agents offer, with their current work counted.</summary>
    public static IReadOnlyList<PlacementOffer> Offers(IEnumerable<AgentReading> fleet) =>
        [
            .. fleet
                .Where(agent => agent.IsUp)
                .Select(agent => new PlacementOffer(agent.Birth, agent.State?.WorkCount?.Values.Sum() ?? agent.State?.Work.Count ?? 0)),
        ];

    /// <summary>True if the job takes datasets or labels from the agents.</summary>
    public static bool DependsOnFleet(JobSpec job) =>
        job.Datasets.Values.Any(static dataset => (dataset.OnBoard ?? dataset.OpenLabel) is not null);

    /// <summary>Writes a warning if connected agents cannot take part in a job, or the job waits for an agent or a label.</summary>
    public static void WarnOfMembers(IEnumerable<AgentReading> fleet, JsonElement job, TextWriter error)
    {
        if (PatternFilling.Warning(job, fleet.Where(agent => agent.IsUp).Select(agent => agent.Birth)) is { } warning)
        {
            error.WriteLine($"warning: {warning}");
        }
    }

    /// <summary>
    /// Creates one hypothetical agent for each firmware profile in a folder. Each agent has all the job's data and programs.
    /// </summary>
    public static IReadOnlyList<PlacementOffer> OfProfiles(string folder, JobSpec job) =>
        [
            .. ProfilesIn(folder)
                .Select(profile => new PlacementOffer(
                    Imagined(profile.Name, job) with
                    {
                        Profile = profile.Name,
                        Hardware = new()
                        {
                            Architecture = profile.Architecture,
                            Cores = profile.Threads,
                            MemoryBytes = profile.MemoryBytes,
                            FreeStorageBytes = profile.StorageBytes,
                            Model = profile.Hardware,
                        },
                        Limits = new()
                        {
                            MemoryBytes = profile.MemoryBytes,
                            StorageBytes = profile.StorageBytes,
                            Threads = profile.Threads,
                            LargestBatch = profile.LargestBatch,
                            DailyBytes = profile.DailyBytes,
                            Power = profile.Power,
                        },
                        Runtimes = profile.Runtimes.ToDictionary(runtime => runtime, _ => "", StringComparer.Ordinal),
                    }
                )),
        ];

    /// <summary>Creates a hypothetical agent for each agent name in the job. These agents can run any of its workers.</summary>
    public static IReadOnlyList<PlacementOffer> OfJob(JobPlan plan) =>
        [
            .. plan
                .Workers.Select(worker => worker.RunsOn.Value)
                .Distinct(StringComparer.Ordinal)
                .Select(name => new PlacementOffer(Imagined(name, plan.Job))),
        ];

    /// <summary>The memory that the agent of each profile may use, by the profile's name. It may be less than the gateway has.</summary>
    public static ILookup<string, long> MemoryOfProfiles(string folder) =>
        ProfilesIn(folder).ToLookup(static profile => profile.Name, static profile => profile.MemoryLimitBytes ?? profile.MemoryBytes);

    private static AgentBirth Imagined(string name, JobSpec job) =>
        new()
        {
            Agent = name,
            Incarnation = 1,
            Version = "",
            Protocol = Protocol.Number,
            Hardware = new()
            {
                Architecture = "x64",
                Cores = 1024,
                MemoryBytes = long.MaxValue,
                FreeStorageBytes = long.MaxValue,
            },
            Limits = new(),
            Runtimes = new Dictionary<string, string>(StringComparer.Ordinal) { ["onnx"] = "", ["torch"] = "" },
            Programs = [.. job.Graph.Roles.Select(role => role.Program).Distinct(StringComparer.Ordinal)],
            Datasets = [.. job.Datasets.Keys.Select(dataset => new DatasetOnBoard(dataset.Value))],
            Kinds = [.. job.Graph.Roles.SelectMany(job.OwnKindsOf).Select(static kind => kind.Id).Distinct(StringComparer.Ordinal)],
        };

    private static List<FirmwareProfile> ProfilesIn(string folder)
    {
        try
        {
            return
            [
                .. Directory
                    .EnumerateFiles(folder, "profile.json", SearchOption.AllDirectories)
                    .Order(StringComparer.Ordinal)
                    .Where(path => !IsOfSensor(path))
                    .Select(FirmwareProfile.Read),
            ];
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException or JsonException)
        {
            throw new TopologyException(
                $"{folder} contains no firmware profiles: {error.Message} Give a folder with CLASS/profile.json in it.",
                error
            );
        }
    }

    // Sensors run no agent, but their profiles are in the same folder.
    private static bool IsOfSensor(string path)
    {
        using var profile = JsonDocument.Parse(File.ReadAllBytes(path));
        return profile.RootElement.ValueKind == JsonValueKind.Object
            && profile.RootElement.TryGetProperty("kind", out var kind)
            && kind.ValueKind == JsonValueKind.String
            && kind.ValueEquals("sensor");
    }
}
