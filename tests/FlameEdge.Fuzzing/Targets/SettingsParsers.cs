using System.Text;
using FlameEdge.Agent.Configuration;
using FlameEdge.Agent.Reading;
using FlameEdge.Control.Profiles;
using FlameEdge.Diagnostics;
using FlameEdge.Fuzzing.Inputs;
using FlameEdge.Fuzzing.Running;
using FlameEdge.JobFile;
using FlameEdge.Mqtt.Access;
using FlameEdge.Mqtt.Access.Files;
using FlameEdge.Topology;

namespace FlameEdge.Fuzzing.Targets;

/// <summary>Job and configuration files. The samples of the repository are the seeds.</summary>
internal static class SettingsParsers
{
    // A job may have many workers in a few lines.
    private const long JobBytes = 256 << 20;

    private static readonly string[] s_flameFiles = ["schema.json", "job.json", "dataSpec.json", "modelSpec.json", "datasets.json"];

    public static Parser[] All()
    {
        var local = new AgentConfiguration([], new());
        Parser[] json =
        [
            new(
                "job in JSON",
                "JobFile.Reading JobFile.Checks JobFile.JobReader Topology.JobKeys Topology.Spec Topology.Durations Topology.ByteSizes",
                () => Jobs().Select(AsJson),
                input => ReadJob("job.json", input)
            )
            {
                SpareBytes = JobBytes,
                Share = 4,
            },
            new("folder of Flame", "JobFile.Flame", () => [FlameFolder()], ReadFlameFolder) { SpareBytes = JobBytes },
            new(
                "configuration of an agent",
                "Agent.Configuration Telemetry.TelemetryChecks Telemetry.WindowChecks Live.Settings",
                Configurations,
                input => TopicConfiguration.Of(local.With(ConfigLayer.OfJson("file", "agent.json", input)), local, new(), input)
            )
            {
                Share = 3,
            },
            new(
                "policy",
                "Agent.Configuration.AgentPolicy JobFile.Reading.JsonKeys JobFile.Reading.JsonFile",
                () => [Parts.Of("{'controllers':['boss'],'operators':['ann'],'requireSigned':true,'most':{'threads':2},'jobs':['a*']}")],
                input => AgentPolicy.ReadOfFleet(Scratch.Write("policy.json", input)),
                typeof(TopologyException)
            ),
            new(
                "firmware profile",
                "Control.Profiles.ProfileFile Control.Profiles.FirmwareProfileChecks Control.Profiles.SensorProfileChecks",
                () => Samples("firmware-profiles", "profile.json"),
                ReadProfile,
                typeof(TopologyException)
            ),
            new("rights file of a broker", "Mqtt.Access.Files", RightsFiles, RewriteRights),
        ];
        return
        [
            .. json.Select(static parser => parser with { Editor = JsonEditor.Apply }),
            new("job in YAML", "JobFile.YamlSpecReader", Jobs, input => ReadJob("job.yaml", input)) { SpareBytes = JobBytes, Share = 2 },
        ];
    }

    private static AccessList Users => new([new("ann", ["flameedge/fleet/ann/#"], ["plant/+/heat"])]);

    private static IEnumerable<byte[]> Samples(string folder, string pattern) =>
        Directory
            .GetFiles(folder, pattern, SearchOption.AllDirectories)
            .Where(static path => !path.Contains("/bin/", StringComparison.Ordinal))
            .Order(StringComparer.Ordinal)
            .Select(static path => File.ReadLines(path).Where(static line => !line.TrimStart().StartsWith('#')))
            .Select(static lines => Parts.Bytes(string.Join('\n', lines)));

    private static IEnumerable<byte[]> Jobs() => [.. Samples("samples", "job.yaml"), .. Samples("samples/federated-mnist/modes", "*.yaml")];

    private static byte[] AsJson(byte[] yaml)
    {
        using var json = new StringWriter();
        using (var text = new JsonText(json))
        {
            SpecJson.Write(text, YamlSpecReader.Read(Encoding.UTF8.GetString(yaml), "job.yaml", new SpecProblems())!);
        }

        return Parts.Bytes(json.ToString());
    }

    private static void ReadJob(string file, byte[] input) =>
        new JobSource(YamlSpecReader.Read).Read(Scratch.Write(file, input), [], programs: null);

    private static byte[] FlameFolder() =>
        Parts.Of(
            "{'name':'two','roles':[{'name':'trainer','isDataConsumer':true,'groupAssociation':[{'param':'eu'}]},"
                + "{'name':'aggregator','replica':1,'groupAssociation':[{'param':'eu'}]}],"
                + "'channels':[{'name':'param','pair':['trainer','aggregator'],'groupBy':{'type':'tag','value':['eu']},"
                + "'funcTags':{'trainer':['fetch','upload'],'aggregator':['distribute','aggregate']}}]}",
            "{'name':'two','backend':'mqtt','dataSpecPath':'dataSpec.json','modelSpecPath':'modelSpec.json'}",
            "[{'role':'trainer','datasetGroups':{'eu':['d1','d2']}}]",
            "{'hyperparameters':{'rounds':7,'batchSize':8},'selector':{'sort':'default','kwargs':{}},"
                + "'optimizer':{'sort':'fedavg','kwargs':{}}}",
            "{'d1':{'id':'d1','url':'file://1','realm':'default/eu','computeId':'gateway'},'d2':{'url':'file://2'}}"
        );

    private static void ReadFlameFolder(byte[] input)
    {
        var parts = Parts.Split(input);
        var paths = s_flameFiles.Select((file, index) => Scratch.Write($"flame/{file}", parts.ElementAtOrDefault(index) ?? [])).ToList();
        new JobSource(YamlSpecReader.Read).Read(paths[0], [], programs: null);
    }

    private static IEnumerable<byte[]> Configurations() =>
        [
            .. Samples("samples", "agent.json"),
            .. Samples("samples", "telemetry.json"),
            Parts.Of(
                "{'broker':{'url':'mqtt://localhost:1883'},'limits':{'memoryBytes':'300MB','threads':2},'labels':{'hall':'a'},"
                    + "'datasets':[{'name':'d','path':'d.csv','label':'y'}],'monitors.pumps.model':'pumps@3fa1c0de'}"
            ),
        ];

    private static void ReadProfile(byte[] input)
    {
        var path = Scratch.Write("profile.json", input);
        _ = input.AsSpan().IndexOf("\"sensor\""u8) < 0 ? (object)FirmwareProfile.Read(path).ToLimits() : SensorProfile.Read(path);
    }

    private static IEnumerable<byte[]> RightsFiles() => AccessWriters.All.Values.Select(static writer => Parts.Bytes(writer.Write(Users)));

    // Every format must also cope with the file of another broker.
    private static void RewriteRights(byte[] input)
    {
        foreach (var writer in AccessWriters.All.Values)
        {
            RightsRewrite.Of(writer, new([new("bob", ["a/b"], [])]), Encoding.UTF8.GetString(input), "other", removesOthers: false);
        }
    }
}
