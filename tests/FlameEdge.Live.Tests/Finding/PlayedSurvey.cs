using System.Text;
using System.Text.Json.Nodes;
using FlameEdge.Channels;
using FlameEdge.Live.Settings;
using FlameEdge.Models.Telemetry;
using FlameEdge.Telemetry.Finding;
using FlameEdge.Testing;

namespace FlameEdge.Tests.Telemetry.Finding;

/// <summary>A survey on the test's own seconds, with the profiles of the repository. JSON has single quotes.</summary>
internal sealed class PlayedSurvey
{
    public const int Listening = 30;

    private static readonly string[] s_profiles =
    [
        .. Directory.EnumerateFiles(Profiles, "profile.json", SearchOption.AllDirectories).Select(File.ReadAllText),
    ];

    public static string Profiles => Path.Combine(SharedData.RepositoryRoot, "firmware-profiles");

    public TopicSurvey Survey { get; } = new("fleet-a");

    public OtherAgents Others { get; } = new("gw-self");

    public string[] Filters { get; init; } = ["#"];

    /// <summary>True if the existing datasets take no room, as if they were those of further gateways.</summary>
    public bool HasRoom { get; set; }

    public static string Text(JsonNode? node) =>
        $"{node?.ToJsonString()}".Replace('"', '\'').Replace("\\u002B", "+", StringComparison.Ordinal);

    public void Send(string topic, string text, double second = 1, bool isRetained = false) =>
        Survey.Add(new(topic, BytesOf(text)) { IsRetained = isRetained }, second);

    /// <summary>Sends for 30 s. The text gets the message's number.</summary>
    public void Every(double pause, string topic, Func<int, FormattableString> text)
    {
        for (var at = 0; (at + 1) * pause <= Listening; at++)
        {
            Send(topic, FormattableString.Invariant(text(at)), (at + 1) * pause);
        }
    }

    /// <summary>Sends two noisy values twice a second.</summary>
    public void Machine(string topic) => Every(0.5, topic, static at => $"{{'load':{60 + (at % 3)},'vib':{1.5 + (at % 2)}}}");

    public void Post(string agent, string dataset, string device, LiveKind kind, string json) =>
        Others.Add(new(new(agent), dataset, device, kind), BytesOf(json));

    /// <summary>Proposes, and checks that the agent accepts all datasets together.</summary>
    public DatasetProposal Propose(params FoundDataset[] existing)
    {
        var proposal = new DatasetProposal(
            Survey.Read().Topics,
            new(Filters, Listening)
            {
                Profiles = [.. s_profiles.Select(static text => KnownSender.Of(JsonNode.Parse(text))).OfType<KnownSender>()],
                Existing = [.. existing.SelectMany(static dataset => Read([dataset]).Sources)],
                Names = HasRoom ? [] : [.. existing.Select(static dataset => dataset.Name)],
                Others = Others,
                Descriptions = Survey.Descriptions,
            }
        );
        Assert.Empty(Read([.. HasRoom ? [] : existing, .. proposal.Datasets]).Refused);
        Assert.All(proposal.Datasets, static dataset => Assert.Empty(MonitorReading.Read(ListOf([dataset.Monitor])).Refused));
        return proposal;
    }

    public FoundDataset Single() => Assert.Single(Propose().Datasets);

    private static TelemetryReading Read(FoundDataset[] datasets) =>
        TelemetryReading.Read(ListOf(datasets.Select(static dataset => dataset.Telemetry)));

    private static byte[] ListOf(IEnumerable<JsonObject> items) =>
        Encoding.UTF8.GetBytes($"[{string.Join(',', items.Select(static item => item.ToJsonString()))}]");

    private static byte[] BytesOf(string text) => Encoding.UTF8.GetBytes(text.Replace('\'', '"'));
}
