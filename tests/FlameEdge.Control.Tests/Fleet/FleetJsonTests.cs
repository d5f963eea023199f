using System.Collections;
using System.Reflection;
using System.Text;
using System.Text.Json;
using System.Text.Json.Serialization.Metadata;
using FlameEdge.Control.Fleet;
using FlameEdge.Control.Jobs;
using FlameEdge.Control.Profiles;
using FlameEdge.Rounds;

namespace FlameEdge.Tests.Control.Fleet;

/// <summary>The wire format of the fleet: these texts are read by agents of other versions and written by hands.</summary>
public sealed class FleetJsonTests
{
    private const string Hash = "ab12";
    private const string WebhookJson = """
        "notify":[{"isWell":false,"text":"why","time":"1970-01-01T00:00:00+00:00","waiting":2}]
        """;

    private static readonly WebhookReport s_webhook = new()
    {
        IsWell = false,
        Text = "why",
        Time = DateTimeOffset.UnixEpoch,
        Waiting = 2,
    };
    private static readonly Dictionary<string, string> s_labels = new(StringComparer.Ordinal) { ["site"] = "north" };

    private static readonly Dictionary<string, TelemetryFigures> s_collected = new(StringComparer.Ordinal)
    {
        ["motor"] = new()
        {
            Messages = 9,
            Rows = new Dictionary<string, int> { ["ok"] = 2 },
            Dropped = new Dictionary<string, long> { ["malformed speed"] = 1 },
        },
    };

    /// <summary>A document's type, an example with every key, its text, and the smallest text that is one.</summary>
    public static TheoryData<JsonTypeInfo, object, string, string> Documents =>
        new()
        {
            {
                FleetJson.Default.AgentBirth,
                new AgentBirth
                {
                    Agent = "gw1",
                    Incarnation = 3,
                    Session = "s",
                    AliveSession = "a",
                    Version = "v",
                    Protocol = 7,
                    Commit = "0123abcd",
                    Profile = "pi",
                    Runtimes = new Dictionary<string, string> { ["onnx"] = "1.22" },
                    Programs = ["trainer"],
                    Kinds = ["robust/mid-range"],
                    Supports = ["job-slices"],
                    Hardware = new()
                    {
                        Architecture = "arm64",
                        Cores = 4,
                        MemoryBytes = 5,
                        FreeStorageBytes = 6,
                        Model = "board",
                        System = "os",
                    },
                    Limits = new()
                    {
                        MemoryBytes = 1,
                        StorageBytes = 2,
                        Threads = 3,
                        LargestBatch = 4,
                        LargestPacketBytes = 5,
                        WindowBytes = 6,
                        DailyBytes = 7,
                        IsMetered = true,
                        Power = "solar",
                        LeastBatteryPercent = 8,
                        TrainingWindows = ["22:00-06:00"],
                        TemperatureLimitCelsius = 80,
                        Workers = 9,
                    },
                    Datasets = [new("rows", 10, s_labels), new("bare")],
                    DatasetCount = 2,
                    Labels = s_labels,
                    Telemetry = s_collected,
                    TelemetrySummary = new() { Count = 30, Faulty = 1 },
                    Uses = ["j"],
                    LostState = "rows",
                    StateFault = "full",
                    Log = [new(DateTimeOffset.UnixEpoch, "late")],
                    Unlabelled = ["fan"],
                    IsCluster = true,
                    Notify = [s_webhook],
                },
                """{"agent":"gw1","incarnation":3"""
                    + ""","session":"s","aliveSession":"a","version":"v","protocol":7,"commit":"0123abcd","profile":"pi","isCluster":true"""
                    + ""","hardware":{"architecture":"arm64","cores":4,"memoryBytes":5,"freeStorageBytes":6"""
                    + ""","model":"board","system":"os"},"limits":{"memoryBytes":1,"storageBytes":2,"threads":3,"largestBatch":4"""
                    + ""","largestPacketBytes":5,"windowBytes":6,"dailyBytes":7,"isMetered":true"""
                    + ""","power":"solar","leastBatteryPercent":8,"trainingWindows":["22:00-06:00"],"temperatureLimitCelsius":80"""
                    + ""","workers":9},"runtimes":{"onnx":"1.22"},"programs":["trainer"],"kinds":["robust/mid-range"]"""
                    + ""","supports":["job-slices"],"datasets":[{"name":"rows","rows":10,"labels":{"site":"north"}},{"name":"bare"}]"""
                    + ""","datasetCount":2,"unlabelled":["fan"],"labels":{"site":"north"},"telemetry":{"motor":{"messages":9"""
                    + ""","rows":{"ok":2},"dropped":{"malformed speed":1}}},"telemetrySummary":{"count":30,"faulty":1},"uses":["j"],"""
                    + "\"lostState\":\"rows\",\"stateFault\":\"full\","
                    + WebhookJson
                    + ",\"log\":[{\"time\":\"1970-01-01T00:00:00Z\",\"text\":\"late\"}]}",
                """{"agent":"gw1","incarnation":3,"version":"v","hardware":{"architecture":"x64","cores":1,"memoryBytes":1,"freeStorageBytes":1},"limits":{}}"""
            },
            {
                FleetJson.Default.AgentState,
                new AgentState
                {
                    Agent = "gw1",
                    Incarnation = 3,
                    State = AgentCondition.Sleeping,
                    Reason = "why",
                    Epoch = 4,
                    Revision = 5,
                    BytesToday = 6,
                    HasOldRights = true,
                    SetAside = ["j.f"],
                    SetAsideCount = 1,
                    LastLoss = new(DateTimeOffset.UnixEpoch, "line"),
                    WorkCount = new Dictionary<string, int> { ["running"] = 1 },
                    Work =
                    [
                        new()
                        {
                            Job = "j",
                            Generation = "g",
                            Worker = "w_0",
                            Attempt = 2,
                            Phase = WorkPhase.Waiting,
                            Reason = "why",
                            Round = 7,
                            Alone = ["gw2"],
                            Known =
                            [
                                new("leak", 4)
                                {
                                    CanHelp = true,
                                    HelpsFrom = 5,
                                    From = "gw2",
                                    Bytes = 536,
                                },
                            ],
                        },
                    ],
                    Config = new(Hash, [new("name", "no")], ["limits.threads"]) { Removed = ["monitors.fan"] },
                },
                """{"agent":"gw1","incarnation":3,"state":"sleeping","reason":"why","epoch":4,"revision":5"""
                    + ""","work":[{"job":"j","generation":"g","worker":"w_0","attempt":2,"phase":"waiting","reason":"why","round":7,"""
                    + """
                        "alone":["gw2"],"known":[{"name":"leak","rows":4,"canHelp":true,"helpsFrom":5,"from":"gw2","bytes":536}]
                        """
                    + """}],"workCount":{"running":1},"config":{"hash":"ab12","refused":[{"key":"name","why":"no"}]"""
                    + ""","needsRestart":["limits.threads"],"removed":["monitors.fan"]}"""
                    + ""","bytesToday":6,"lastLoss":{"time":"1970-01-01T00:00:00Z","reason":"line"}"""
                    + ""","hasOldRights":true,"setAside":["j.f"],"setAsideCount":1}""",
                """{"agent":"gw1","incarnation":3,"state":"ready"}"""
            },
            {
                FleetJson.Default.AgentTask,
                new AgentTask
                {
                    Epoch = 1,
                    Controller = "c",
                    Protocol = 7,
                    Revision = 2,
                    IsDraining = true,
                    Remove = ["j.f"],
                    Completed = ["j.e"],
                    Withdrawn = [Hash],
                    CurrentModels = new Dictionary<string, string> { ["j"] = "cd34" },
                    RefusedModels = new Dictionary<string, string> { ["k"] = "r" },
                    GivenUp = new Dictionary<string, IReadOnlyList<string>> { ["j"] = ["worn"] },
                    Models = new Dictionary<string, string> { ["j"] = Hash },
                    Jobs =
                    [
                        new()
                        {
                            Job = "j",
                            Generation = "g",
                            Document = Hash,
                            Desired = DesiredWork.Pause,
                            LeaseSeconds = 1.5,
                            Workers = new Dictionary<string, int> { ["w_0"] = 1 },
                            Leased = ["w_0"],
                            Checkpoints = new Dictionary<string, string> { ["w_0"] = Hash },
                            LearnsWholeFile = true,
                        },
                    ],
                },
                """{"epoch":1,"controller":"c","protocol":7,"revision":2"""
                    + ""","jobs":[{"job":"j","generation":"g","document":"ab12","desired":"pause","leaseSeconds":1.5"""
                    + ""","workers":{"w_0":1},"leased":["w_0"],"checkpoints":{"w_0":"ab12"},"learnsWholeFile":true}]"""
                    + ""","isDraining":true,"models":{"j":"ab12"},"currentModels":{"j":"cd34"}"""
                    + ""","remove":["j.f"],"withdrawn":["ab12"],"refusedModels":{"k":"r"},"givenUp":{"j":["worn"]}"""
                    + ""","completed":["j.e"]}""",
                """{"epoch":1,"controller":"c","revision":2}"""
            },
            {
                FleetJson.Default.TaskJob,
                new TaskJob
                {
                    Job = "j",
                    Generation = "g",
                    Document = Hash,
                    Desired = DesiredWork.Run,
                    LeaseSeconds = 15,
                    Workers = new Dictionary<string, int>(),
                },
                """{"job":"j","generation":"g","document":"ab12","desired":"run","leaseSeconds":15,"workers":{},"leased":[]}""",
                """{"job":"j","generation":"g","document":"ab12","desired":"run","leaseSeconds":15,"workers":{}}"""
            },
            {
                FleetJson.Default.AgentMetrics,
                new AgentMetrics
                {
                    Agent = "gw1",
                    Incarnation = 3,
                    BytesToday = 4,
                    MemoryBytes = 5,
                    Processor = 0.5,
                    TemperatureCelsius = 40.5,
                    Workers = new Dictionary<string, int> { ["running"] = 1 },
                    Telemetry = s_collected,
                    Devices = new Dictionary<string, int> { ["alarm"] = 2 },
                    Alarms = new Dictionary<string, int> { ["silent"] = 2 },
                    Incidents = new Dictionary<string, int> { ["new"] = 2 },
                    Windows = new Dictionary<string, long> { ["motor"] = 7 },
                    QueueDrops = new Dictionary<string, long> { ["notices"] = 6 },
                },
                """{"agent":"gw1","incarnation":3,"bytesToday":4,"memoryBytes":5,"processor":0.5,"temperatureCelsius":40.5,"workers":"""
                    + """{"running":1},"telemetry":{"motor":{"messages":9,"rows":{"ok":2},"dropped":{"malformed speed":1}}},"devices":"""
                    + """{"alarm":2},"alarms":{"silent":2},"incidents":{"new":2},"windows":{"motor":7},"queueDrops":{"notices":6}}""",
                """{"agent":"gw1","incarnation":3,"bytesToday":4,"workers":{}}"""
            },
            {
                FleetJson.Default.AgentEvent,
                new AgentEvent
                {
                    Event = "log",
                    Worker = "w_0",
                    Level = "warning",
                    Text = "t",
                    Count = 2,
                    Config = "{}",
                },
                """{"event":"log","worker":"w_0","level":"warning","text":"t","count":2,"config":"{}"}""",
                """{"event":"log"}"""
            },
            {
                FleetJson.Default.CheckpointNote,
                new CheckpointNote("w_0", Hash, 3, "run") { Generation = "g1" },
                """{"worker":"w_0","hash":"ab12","round":3,"run":"run","generation":"g1"}""",
                """{"worker":"w_0","hash":"ab12","round":3,"run":"run"}"""
            },
            {
                FleetJson.Default.JobDocument,
                new JobDocument
                {
                    Job = "j",
                    Generation = "g",
                    Revision = 1,
                    Text = JsonElement.Parse("""{"job":"j"}"""),
                    Files = new Dictionary<string, string> { ["m.onnx"] = Hash },
                    Workers = [new("w_0", "gw1", "rows", s_labels, 1), new("top_0", "gw2", null, s_labels, 2)],
                    OnBoard = new Dictionary<string, string> { ["rows"] = "room" },
                    Start = Hash,
                    Series = "ef56",
                    Copies = new(4, [new(2, 3)]),
                },
                """{"job":"j","generation":"g","revision":1,"text":{"job":"j"}"""
                    + ""","workers":[{"id":"w_0","agent":"gw1","dataset":"rows","groups":{"site":"north"},"attempt":1},"""
                    + """{"id":"top_0","agent":"gw2","dataset":null,"groups":{"site":"north"},"attempt":2}]"""
                    + ""","files":{"m.onnx":"ab12"},"onBoard":{"rows":"room"},"start":"ab12","series":"ef56","copies":{"run":4"""
                    + ""","withdrawn":[{"first":2,"last":3}]}}""",
                """{"job":"j","generation":"g","revision":1,"text":{},"workers":[]}"""
            },
            {
                FleetJson.Default.JobStatus,
                new JobStatus
                {
                    Job = "j",
                    Generation = "g",
                    State = JobPhase.Deploying,
                    Reason = "why",
                    Round = 1,
                    Rounds = 5,
                    IsLive = true,
                    ScoredVersion = "j@12345678",
                    Accuracy = 0.5,
                    EvaluationRows = 4,
                    Coverage = new(3, 3) { Round = 1 },
                    Matrix = ConfusionMatrix.Of([1, 1, 1, 1], ["a", "b"]),
                    Loss = 2,
                    Metrics = new Dictionary<string, double> { ["dice"] = 1 },
                    Numbers = [new("power", "kW", 4, 1, 2, 0.5) { Mean = new(3, 4), Last = new(5, 6) }],
                    Importance = [new("speed", 1)],
                    Delays = [new("w", 2, 1.5) { Dataset = "rows" }],
                    Workers = new Dictionary<string, int> { ["unplaced"] = 1 },
                    Missing = [new("w", DateTimeOffset.UnixEpoch, "lost", "a")],
                    MissingCount = 1,
                    Sites = [new("s", "a", "its model")],
                    Run = 3,
                    NextRun = DateTimeOffset.UnixEpoch,
                    FormerAccuracy = 0.25,
                    FormerNumbers = [new("power", null, 4, 2, 3, null)],
                    FormerCoverage = new(1, 3),
                    IsFormerOfOtherRows = true,
                    Versions =
                    [
                        new()
                        {
                            Name = "j@12345678",
                            State = VersionState.Current,
                            Time = DateTimeOffset.UnixEpoch,
                        },
                    ],
                    VersionCount = 1,
                    Model = "j@12345678",
                    Trial = new(["a"], 2, 1) { Model = "j@87654321", Until = DateTimeOffset.UnixEpoch },
                    RefusedModel = "worse",
                    Controller = "c",
                    Epoch = 2,
                    Request = "r",
                    Withdrawn = ["j@ab12"],
                    Refusal = "no",
                    Warning = "alone",
                },
                """{"job":"j","generation":"g","state":"deploying","reason":"why","round":1,"rounds":5,"isLive":true"""
                    + ""","scoredVersion":"j@12345678","accuracy":0.5"""
                    + ""","evaluationRows":4,"coverage":{"scored":3,"trainers":3,"round":1}"""
                    + ""","matrix":{"classes":[{"name":"a","rows":2,"predicted":2,"right":1,"precision":0.5,"recall":0.5}"""
                    + """,{"name":"b","rows":2,"predicted":2,"right":1,"precision":0.5,"recall":0.5}],"counts":[[1,1],[1,1]]}"""
                    + ""","numbers":[{"label":"power","unit":"kW","rows":4,"mae":1,"rmse":2,"r2":0.5,"mean":{"mae":3,"rmse":4},"last":{"mae":5"""
                    + ""","rmse":6}}],"loss":2,"metrics":{"dice":1},"importance":[{"feature":"speed","share":1}]"""
                    + ""","delays":[{"worker":"w","rounds":2,"seconds":1.5,"dataset":"rows"}],"workers":{"unplaced":1}"""
                    + ""","missing":[{"worker":"w","since":"1970-01-01T00:00:00Z","why":"lost","agent":"a"}],"missingCount":1"""
                    + ""","sites":[{"worker":"s","agent":"a","result":"its model"}]"""
                    + ""","run":3,"nextRun":"1970-01-01T00:00:00Z","formerAccuracy":0.25,"formerNumbers":[{"label":"power","rows":4,"mae":2"""
                    + ""","rmse":3}],"formerCoverage":{"scored":1,"trainers":3},"isFormerOfOtherRows":true"""
                    + ""","versions":[{"name":"j@12345678","state":"current","time":"1970-01-01T00:00:00Z"}],"versionCount":1"""
                    + ""","model":"j@12345678","trial":{"agents":["a"],"agentCount":2,"taken":1"""
                    + ""","model":"j@87654321","until":"1970-01-01T00:00:00Z"},"refusedModel":"worse","controller":"c","epoch":2"""
                    + ""","request":"r","withdrawn":["j@ab12"],"refusal":"no","warning":"alone"}""",
                """{"job":"j","generation":"g","state":"waiting","controller":"c","epoch":2}"""
            },
            {
                FleetJson.Default.JobSummary,
                new JobSummary
                {
                    Job = "j",
                    Title = "J",
                    Generation = "g",
                    Rounds = 5,
                    Workers = new Dictionary<string, int> { ["trainer"] = 2 },
                    Document = Hash,
                    Revision = 1,
                    Checkpoint = Hash,
                    CheckpointRound = 4,
                    Earlier = new(Hash, Hash),
                    RunCheckpoint = Hash,
                    Versions = Hash,
                },
                """{"job":"j","title":"J","generation":"g","rounds":5,"workers":{"trainer":2}"""
                    + ""","document":"ab12","revision":1,"checkpoint":"ab12","checkpointRound":4"""
                    + ""","earlier":{"document":"ab12","checkpoint":"ab12"},"runCheckpoint":"ab12","versions":"ab12"}""",
                """{"job":"j","title":"J","generation":"g","workers":{}}"""
            },
            {
                FleetJson.Default.JobEvent,
                new JobEvent
                {
                    Event = "move",
                    Generation = "g",
                    State = JobPhase.Running,
                    Worker = "w_0",
                    From = "gw1",
                    To = "gw2",
                    Attempt = 2,
                    Why = "why",
                    Request = "r",
                },
                """{"event":"move","generation":"g","state":"running","worker":"w_0","from":"gw1","to":"gw2","attempt":2,"why":"why","request":"r"}""",
                """{"event":"move"}"""
            },
            {
                FleetJson.Default.DesiredJob,
                new DesiredJob
                {
                    Version = "ab12",
                    State = "running",
                    Text = JsonElement.Parse("""{"job":"j"}"""),
                    Files = new Dictionary<string, string> { ["m.onnx"] = Hash },
                    Request = "r",
                },
                """{"state":"running","version":"ab12","text":{"job":"j"},"files":{"m.onnx":"ab12"},"request":"r"}""",
                """{"state":"paused"}"""
            },
            {
                FleetJson.Default.ControllerBirth,
                new ControllerBirth
                {
                    Controller = "c",
                    Epoch = 2,
                    Session = "s",
                    Origin = "o",
                    Standby = true,
                    Copy = "h",
                    CopyEpoch = 1,
                    Version = "v",
                    Protocol = 7,
                    Notify = [s_webhook],
                },
                """{"controller":"c","epoch":2,"session":"s","origin":"o","standby":true,"copy":"h","copyEpoch":1"""
                    + ""","version":"v","protocol":7,"""
                    + WebhookJson
                    + "}",
                """{"controller":"c","epoch":2,"session":"s"}"""
            },
            {
                FleetJson.Default.ControllerConfig,
                new ControllerConfig
                {
                    Draining = ["gw1"],
                    Forgotten = new Dictionary<string, bool> { ["gw2"] = true },
                    Replaced = new Dictionary<string, string> { ["gw3"] = "gw4" },
                },
                """{"draining":["gw1"],"forgotten":{"gw2":true},"replaced":{"gw3":"gw4"}}""",
                "{}"
            },
        };

    [Theory]
    [MemberData(nameof(Documents))]
    public void The_wire_format_is_what_it_was(JsonTypeInfo type, object example, string text, string smallest)
    {
        Assert.Equal(text, JsonSerializer.Serialize(example, type));
        Assert.Equal(text, JsonSerializer.Serialize(JsonSerializer.Deserialize(text, type), type));
        Assert.All(OptionalNames(type), name => Assert.Contains($"\"{name}\":", text, StringComparison.Ordinal));
        Assert.NotEmpty(smallest);
    }

    [Theory]
    [MemberData(nameof(Documents))]
    public void The_smallest_document_has_every_collection_and_refuses_to_be_smaller(
        JsonTypeInfo type,
        object example,
        string text,
        string smallest
    )
    {
        var read = JsonSerializer.Deserialize(smallest, type);
        Assert.NotNull(read);
        Assert.All(Collections(read), entry =>
            Assert.True(entry.Value is not null, $"{example.GetType().Name}.{entry.Name} is null where {text} has it")
        );
        using var document = JsonDocument.Parse(smallest);
        foreach (var name in document.RootElement.EnumerateObject().Select(property => property.Name))
        {
            var less = document
                .RootElement.EnumerateObject()
                .Where(property => property.Name != name)
                .ToDictionary(property => property.Name, property => property.Value);
            Assert.Throws<JsonException>(() => JsonSerializer.Deserialize(JsonSerializer.Serialize(less), type));
        }
    }

    [Theory]
    [InlineData("null")]
    [InlineData("[]")]
    [InlineData("")]
    [InlineData("""{"epoch":1,"controller":"c","revision":2,"jobs":null}""")]
    [InlineData("""{"epoch":"1","controller":"c","revision":2}""")]
    public void What_is_no_document_is_nothing(string text) =>
        Assert.Null(FleetJson.Read(Encoding.UTF8.GetBytes(text), FleetJson.Default.AgentTask));

    [Fact]
    public void A_profile_without_optional_keys_makes_limits()
    {
        const string smallest = """
            {"name":"p","hardware":"h","architecture":"x64","memoryBytes":1,"storageBytes":1,"threads":1,
              "runtimes":[],"precision":[],"largestBatch":1,"largestPacketBytes":1,"windowBytes":1,
             "keepAliveSeconds":1,"sessionExpirySeconds":1,"isMetered":false,"power":"mains","temperatureLimitCelsius":80}
            """;
        var profile = JsonSerializer.Deserialize(smallest, ProfileJson.Default.FirmwareProfile);
        Assert.NotNull(profile);
        Assert.All(Collections(profile), entry => Assert.NotNull(entry.Value));
        Assert.Null(profile.ToLimits().TrainingWindows);
    }

    // Those that may not be null: a null there would end who reads it.
    private static List<(string Name, object? Value)> Collections(object read)
    {
        var nullability = new NullabilityInfoContext();
        return
        [
            .. read.GetType()
                .GetProperties()
                .Where(property =>
                    property.PropertyType != typeof(string)
                    && typeof(IEnumerable).IsAssignableFrom(property.PropertyType)
                    && nullability.Create(property).ReadState == NullabilityState.NotNull
                )
                .Select(property => (property.Name, property.GetValue(read))),
        ];
    }

    // Of the document itself; the task's job has a row of its own that leaves them out.
    private static IEnumerable<string> OptionalNames(JsonTypeInfo type) =>
        type.Type == typeof(TaskJob) ? [] : type.Properties.Select(property => property.Name);
}
