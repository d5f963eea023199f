using System.Globalization;
using System.Text.Json.Nodes;
using FlameEdge.Control.Profiles;
using FlameEdge.Testing;
using FlameEdge.Testing.Channels;

namespace FlameEdge.Cli.Tests.Searching;

/// <summary>The simulators of all sensor profiles at one mosquitto, from <c>watch --list</c> to a healthy agent.</summary>
[Trait("group", "all")]
public sealed class AllProfilesTests : IDisposable
{
    private const double Fastest = 1000;

    private static readonly Dictionary<string, SensorProfile> s_profiles = Directory
        .EnumerateDirectories(Path.Combine(SharedData.RepositoryRoot, "firmware-profiles"))
        .Where(static folder => !File.Exists(Path.Combine(folder, "publish.props")) && File.Exists(Path.Combine(folder, "profile.json")))
        .ToDictionary(static folder => folder, static folder => SensorProfile.Read(Path.Combine(folder, "profile.json")));

    // The measurements that simulators send beside the fields of their profiles.
    private static readonly string[] s_further = ["""["pressure"]""", """["Supply/Voltage"]"""];

    private readonly TemporaryFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Fact]
    public async Task An_agent_with_the_listed_settings_watches_each_simulator_and_doctor_finds_no_fault()
    {
        Assert.SkipWhen(Mosquitto.Find() is null, Mosquitto.Absent);
        await using var mosquitto = await Mosquitto.StartAsync();
        var broker = $"mqtt://127.0.0.1:{mosquitto.Port}";

        // A busy machine may start a simulator too late for a search.
        var settings = await Eventually.ValueAsync(
            () => ListAsync(broker),
            static one => DatasetsOf(one).Count >= s_profiles.Count + s_further.Length
        );
        await File.WriteAllTextAsync(_folder["agent.json"], settings.ToJsonString());

        await using var controller = RealProcess.Start("controller", "--broker", broker, "--state", _folder["controller"]);
        await using var agent = RunningProgram.Start(
            Path.Combine(AppContext.BaseDirectory, "flame-edge-agent.dll"),
            ["serve", "--config", _folder["agent.json"], "--name", "gw-1", "--state", _folder["state"], "--broker", broker]
        );
        await agent.SaidAsync("has joined the fleet");
        await using var sensors = Simulate(broker);

        Assert.Equal(
            s_profiles.Values.Select(static one => FieldsOf(JsonNode.Parse($"{one.Settings}")?["telemetry"]?[0])).Concat(s_further).Order(),
            DatasetsOf(settings).Select(FieldsOf).Order()
        );
        await Eventually.HoldsAsync(async () =>
        {
            var devices = (await Outcome.OfAsync("live", "--list", "--broker", broker)).Output;
            return s_profiles.Keys.All(profile => devices.Contains($" {DeviceOf(profile)} ", StringComparison.Ordinal));
        });
        var health = string.Empty;
        await Eventually.HoldsAsync(IsHealthyAsync, () => health);

        async Task<bool> IsHealthyAsync()
        {
            health = (await Outcome.OfAsync("doctor", "--broker", broker, "--state", _folder.Path)).Output;
            return !health.Contains("BAD", StringComparison.Ordinal)
                && health.Split('\n').Count(static line => line.Contains("telemetry", StringComparison.Ordinal)) >= s_profiles.Count;
        }
    }

    private static string DeviceOf(string profile) => $"{Path.GetFileName(profile)}-unit";

    private static string FieldsOf(JsonNode? dataset) => $"{dataset?["fields"]?.ToJsonString()}";

    private static List<JsonNode?> DatasetsOf(JsonObject settings) =>
        [.. (settings["telemetry"]?.AsArray() ?? []).Where(static one => one?["fields"] is not null)];

    private static async Task<JsonObject> ListAsync(string broker)
    {
        using var output = new TestOutput();
        using var error = new TestOutput();
        string[] command = ["watch", "--list", "--listen", "12s", "--broker", broker];
        var listing = FlameEdgeHost.RunAsync(command, null, null, output, error, TestContext.Current.CancellationToken);
        await Eventually.HoldsAsync(() => listing.IsCompleted || error.ToString().Length > 0);
        await using var sensors = Simulate(broker);
        Assert.Equal(ExitCode.Ok, await listing);
        var text = output.ToString();
        var start = text.IndexOf("\n{", StringComparison.Ordinal);
        return start < 0 ? [] : JsonNode.Parse(text[start..]) as JsonObject ?? [];
    }

    // They start after their listener, because a Sparkplug node names its values only in its first message.
    private static BackgroundLoop Simulate(string broker) =>
        new(token =>
            Task.WhenAll(
                s_profiles.Select(profile =>
                {
                    var speed = Math.Min(Fastest, profile.Value.Telemetry.IntervalSeconds ?? 1).ToString(CultureInfo.InvariantCulture);
                    string[] command =
                    [
                        "sensor",
                        "simulate",
                        profile.Key,
                        "--device",
                        DeviceOf(profile.Key),
                        "--speed",
                        speed,
                        "--broker",
                        broker,
                    ];
                    return FlameEdgeHost.RunAsync(command, null, null, TextWriter.Null, TextWriter.Null, token);
                })
            )
        );
}
