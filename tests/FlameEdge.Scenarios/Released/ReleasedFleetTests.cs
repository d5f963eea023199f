using System.Globalization;
using System.Security.Cryptography;
using System.Text.Json.Nodes;
using FlameEdge.Diagnostics;
using FlameEdge.Models.Loops;
using FlameEdge.Testing;

namespace FlameEdge.Scenarios.Released;

/// <summary>Killed fleets of the releases open whole in another folder. The README beside each state lists what must be there.</summary>
[Trait("Category", "Golden")]
[Trait("group", "all")]
public sealed class ReleasedFleetTests
{
    [Theory]
    [InlineData("3bb77835", "2027-01-02T15:31:00Z", "19fc125d9685", "1d75eda8278d", "2027-01-03T15:28:30Z", "6def3230e3f8", "8db53ad2")]
    [InlineData("f62a8d4f", "2027-01-03T17:33:00Z", "be7ee114775c", "37621752d319", "2027-01-04T17:28:51Z", "8547291f2bfd", "8db53ad2")]
    [InlineData("b2d5782f", "2027-01-04T22:49:00Z", "8679647b799d", "74ced402b5a1", "2027-01-05T22:46:55Z", "821130d9643f", "8db53ad2")]
    [InlineData("7e1fb30c", "2027-01-09T17:21:00Z", "77a12273a3a8", "5e0c86df0022", "2027-01-10T17:16:00Z", "2d248cdd647b", "0331b098")]
    public async Task A_fleet_keeps_its_models_and_camera_rows_and_resumes_its_own_loop(
        string release,
        string now,
        string presses,
        string washers,
        string nextRun,
        string count,
        string washersVersion
    )
    {
        using var folder = ReleasedFolder.Unpack($"{release}/fleet");
        await PrepareCountingLoopAsync(folder);
        await using var fleet = await ReleasedFleet.StartAsync(DateTimeOffset.Parse(now, CultureInfo.InvariantCulture));

        fleet.Start("controller", "--state", folder["controller"]);
        fleet.Start("serve", "--config", folder["agent.json"], "--state", folder["line-1"], "--data", folder["data"]);

        await fleet.HearAsync("job/presses/controller/state", $"'generation':'{presses}'", "'state':'completed'");
        await fleet.RunAsync("job", "show", "presses", "--out", folder["fetched"], "--timeout", "120");
        await ReleasedAnswers.CheckAsync(folder, "fetched/predictor.onnx", "today.csv", "today-answers.csv");
        await ReleasedAnswers.CheckAsync(folder, "presses/predictor.onnx", "today.csv", "today-answers.csv");

        await fleet.HearAsync("job/washers/controller/state", $"'generation':'{washers}'", "'state':'completed'", $"'nextRun':'{nextRun}'");
        await fleet.HearAsync("live/line-1/washers/model", $"washers@{washersVersion}");
        await fleet.HearAsync("fleet/line-1/birth", "'rows':{'ok':20,'scratched':20}");
        var picture = await File.ReadAllBytesAsync(folder["01.jpg"]);
        await Eventually.RepeatAsync(
            () => fleet.Client.PublishAsync("cameras/belt/snapshot", picture),
            fleet.HearAsync("live/line-1/washers/belt/class", "'class':'scratched'")
        );

        await fleet.HearAsync("job/count/controller/state", $"'generation':'{count}'", "'state':'completed'", "'round':80");
        await fleet.RunAsync("job", "show", "count", "--out", folder["count"], "--timeout", "120");
        var weights = new float[3];
        new ArrayWeights(new Dictionary<string, float[]>(StringComparer.Ordinal) { ["count"] = weights }).Load(
            folder["count/model.safetensors"]
        );
        Assert.Equal([80f, 80f, 80f], weights);
        Assert.Equal("22", (await File.ReadAllLinesAsync(folder["count.py.log"]))[0]);
    }

    [Theory]
    [InlineData("f62a8d4f", "2027-01-03T17:33:00Z", "a0ca97f410b2", "2027-02-02T17:30:36Z")]
    [InlineData("b2d5782f", "2027-01-04T22:49:00Z", "ff5d2693c690", "2027-02-03T22:47:34Z")]
    [InlineData("7e1fb30c", "2027-01-09T17:21:00Z", "4f40f942ec9a", "2027-02-08T17:18:02Z")]
    public async Task A_controller_keeps_the_three_versions_of_a_reverted_job(string release, string now, string generation, string nextRun)
    {
        using var folder = ReleasedFolder.Unpack($"{release}/fleet");
        await using var fleet = await ReleasedFleet.StartAsync(DateTimeOffset.Parse(now, CultureInfo.InvariantCulture));
        var versions = await File.ReadAllLinesAsync(folder["versions.txt"]);

        fleet.Start("controller", "--state", folder["controller"]);

        await fleet.HearAsync("job/months/controller/state", $"'generation':'{generation}'", $"'nextRun':'{nextRun}'");
        var shown = await fleet.RunAsync("job", "show", "months", "--timeout", "120");
        var listed = shown
            .Split('\n', StringSplitOptions.TrimEntries)
            .Where(static line => line.StartsWith("months@", StringComparison.Ordinal))
            .Select(static line => string.Join(' ', line.Split(' ', StringSplitOptions.RemoveEmptyEntries)[..2]));
        Assert.Equal(3, versions.Length);
        Assert.Equal(versions, listed);

        await fleet.RunAsync("job", "show", "months", "--out", folder["current"], "--timeout", "120");
        foreach (var file in (string[])["predictor.onnx", "model.parameters"])
        {
            Assert.Equal(await File.ReadAllBytesAsync(folder[$"months/{file}"]), await File.ReadAllBytesAsync(folder[$"current/{file}"]));
        }

        // The name of a version has the start of its predictor's hash.
        foreach (var name in versions.Select(static line => line.Split(' ')[0]))
        {
            await fleet.RunAsync("job", "show", name, "--out", folder[name], "--timeout", "120");
            var hash = SHA256.HashData(await File.ReadAllBytesAsync(folder[$"{name}/predictor.onnx"]));
            Assert.Equal(name, $"months@{Convert.ToHexStringLower(hash)[..8]}");
        }

        await fleet.RunAsync("job", "revert", "months", "--timeout", "120");
        await fleet.HearAsync("job/months/controller/state", $"'name':'{versions[2].Split(' ')[0]}','state':'current'");
    }

    [Theory]
    [InlineData("3bb77835", "2027-01-02T15:34:00Z", "cbc7377fd880", 19, 20, "15:31:12", "15:31:13", "2027-01-02T23:31:15Z")]
    [InlineData("f62a8d4f", "2027-01-03T17:40:00Z", "ed77b8c4ba66", 21, 22, "17:38:04", "17:38:04", "2027-01-04T01:38:05Z")]
    [InlineData("b2d5782f", "2027-01-04T22:53:00Z", "97f3f61239c7", 19, 20, "22:51:10", "22:51:11", "2027-01-05T06:51:12Z")]
    [InlineData("7e1fb30c", "2027-01-09T17:28:00Z", "cb8cc3dce8d1", 18, 17, "17:26:27", "17:26:29", "2027-01-10T01:26:34Z")]
    public async Task Gateways_keep_their_job_rows_incident_place_unit_journal_and_waiting_message(
        string release,
        string now,
        string generation,
        int ok,
        int bearing,
        string began,
        string acknowledged,
        string paused
    )
    {
        var day = now[..10];
        var since = $"{day}T{began}Z";
        var incident = $"i{DateTimeOffset.Parse(since, CultureInfo.InvariantCulture).ToUnixTimeSeconds()}";
        using var folder = ReleasedFolder.Unpack($"{release}/watch");
        await using var webhook = new WebhookServer();
        await using var fleet = await StartGatewaysAsync(folder, webhook, DateTimeOffset.Parse(now, CultureInfo.InvariantCulture));

        await fleet.HearAsync("job/mill/controller/state", $"'generation':'{generation}'", "'isLive':true", "'workers':{'running':2}");
        await fleet.HearAsync("fleet/gw-1/birth", $"'rows':{{'ok':{ok},'bearing':{bearing}}}");
        await fleet.HearAsync("live/gw-2/mill/mill-2/alarm", "'kind':'class'", $"'acknowledged':'{day}T{acknowledged}Z'");
        await fleet.HearAsync("live/gw-2/mill/mill-2/state", $"'incident':{{'id':'{incident}','since':'{since}'", "late-shift");
        await fleet.HearAsync("live/gw-2/mill/mill-2/state", "North mill", "Hall 7", "temp above 90", "Spare bearing is ordered");
        await fleet.HearAsync("live/gw-1/mill/mill-1/state", $"'paused':'{paused}'");
        await Eventually.HoldsAsync(() => webhook.Requests.Count > 0);
        Assert.Contains("looks like bearing", webhook.Requests[0].Body, StringComparison.Ordinal);
        Assert.Equal(["acknowledged", "alarm", "answered", "limit", "note", "note", "paused"], await JournalAsync(fleet, day, now[11..16]));
        await Eventually.RepeatAsync(
            () => fleet.Client.PublishAsync("flameedge/live/gw-2/mill/mill-2/command", "history 1h a1"),
            fleet.HearAsync("live/gw-2/mill/mill-2/history", "['temp',null,'°C'")
        );
    }

    [Fact]
    public async Task Gateways_of_47035ed8_keep_their_job_rows_incident_place_unit_journal_and_waiting_message()
    {
        using var folder = ReleasedFolder.Unpack("47035ed8/watch");
        await using var webhook = new WebhookServer();
        await using var fleet = await StartGatewaysAsync(folder, webhook, new(2026, 12, 31, 10, 15, 0, TimeSpan.Zero));

        await fleet.HearAsync("job/mill/controller/state", "'generation':'32f0e25c107f'", "'isLive':true", "'workers':{'running':2}");
        await fleet.HearAsync("fleet/gw-1/birth", "'rows':{'ok':18,'bearing':20}");
        await fleet.HearAsync("fleet/gw-2/birth", BuildVersion.Current.Commit is { } commit ? $"'commit':'{commit}'" : "'version'");
        await fleet.HearAsync("live/gw-2/mill/mill-2/alarm", "'kind':'class'", "'acknowledged':'2026-12-31T10:12:19Z'");
        await fleet.HearAsync("live/gw-2/mill/mill-2/state", "'incident':{'id':'i1798711938','since':'2026-12-31T10:12:18Z'", "late-shift");
        await fleet.HearAsync("live/gw-2/mill/mill-2/state", "North mill", "Hall 7", "temp above 90", "Spare bearing is ordered");
        await fleet.HearAsync("live/gw-1/mill/mill-1/state", "'paused':'2026-12-31T18:12:23Z'");
        await Eventually.HoldsAsync(() => webhook.Requests.Count > 0);
        Assert.Contains("looks like bearing", webhook.Requests[0].Body, StringComparison.Ordinal);
        Assert.Equal(
            ["acknowledged", "alarm", "answered", "limit", "note", "note", "paused"],
            await JournalAsync(fleet, "2026-12-31", "10:15")
        );
        await Eventually.RepeatAsync(
            () => fleet.Client.PublishAsync("flameedge/live/gw-2/mill/mill-2/command", "history 1h a1"),
            fleet.HearAsync("live/gw-2/mill/mill-2/history", "['temp',null,'°C'")
        );
    }

    [Fact]
    public async Task Gateways_of_3d9c7400_keep_their_job_rows_acknowledged_alarm_settings_journal_and_waiting_message()
    {
        using var folder = ReleasedFolder.Unpack("3d9c7400/watch");
        await using var webhook = new WebhookServer();
        await using var fleet = await StartGatewaysAsync(folder, webhook, new(2026, 12, 29, 18, 26, 0, TimeSpan.Zero));

        await fleet.HearAsync("job/mill/controller/state", "'generation':'65a8c8c9dc20'", "'isLive':true", "'workers':{'running':2}");
        await fleet.HearAsync("fleet/gw-1/birth", "'rows':{'ok':21,'bearing':22}");
        await fleet.HearAsync(
            "live/gw-2/mill/mill-2/alarm",
            "'kind':'class'",
            "'time':'2026-12-29T18:24:23Z'",
            "known from gw-1",
            "'acknowledged':'2026-12-29T18:24:24Z'"
        );
        await fleet.HearAsync("live/gw-2/mill/mill-2/state", "North mill", "temp above 90", "Spare bearing is ordered");
        await fleet.HearAsync("live/gw-2/mill/mill-2/state", "'incident':{'id':'i1798568663','since':'2026-12-29T18:24:23Z'");
        await fleet.HearAsync("live/gw-1/mill/mill-1/state", "'paused':'2026-12-30T02:24:24Z'");
        await Eventually.HoldsAsync(() => webhook.Requests.Count > 0);
        Assert.Contains("looks like bearing", webhook.Requests[0].Body, StringComparison.Ordinal);

        Assert.Equal(
            ["acknowledged", "alarm", "answered", "limit", "note", "note", "paused"],
            await JournalAsync(fleet, "2026-12-29", "18:26")
        );
    }

    [Fact]
    public async Task Gateways_of_7779a861_keep_their_job_rows_alarm_pause_and_waiting_message()
    {
        using var folder = ReleasedFolder.Unpack("7779a861/watch");
        await using var webhook = new WebhookServer();
        await using var fleet = await StartGatewaysAsync(folder, webhook, new(2026, 12, 28, 1, 33, 0, TimeSpan.Zero));

        await fleet.HearAsync("job/mill/controller/state", "'generation':'306aab30284c'", "'isLive':true", "'workers':{'running':2}");
        await fleet.HearAsync("fleet/gw-1/birth", "'rows':{'ok':13,'bearing':18}");
        await fleet.HearAsync("live/gw-2/mill/mill-2/alarm", "'kind':'class'", "'time':'2026-12-28T01:31:00Z'", "known from gw-1");
        await fleet.HearAsync("live/gw-2/mill/mill-2/state", "'incident':{'id':'i1798421460','since':'2026-12-28T01:31:00Z'");
        await fleet.HearAsync("live/gw-1/mill/mill-1/state", "'paused':'2026-12-28T09:31:01Z'");
        await Eventually.HoldsAsync(() => webhook.Requests.Count > 0);
        Assert.Contains("mill-2: looks like bearing", webhook.Requests[0].Body, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_fleet_of_59fe7813_keeps_its_job_model_rows_alarm_pause_and_history()
    {
        using var folder = ReleasedFolder.Unpack("59fe7813/fleet");
        await using var fleet = await ReleasedFleet.StartAsync(new(2026, 12, 25, 18, 30, 0, TimeSpan.Zero));

        fleet.Start("controller", "--state", folder["fleet/controller"]);
        fleet.Start("serve", "--config", folder["gateway-1.json"], "--state", folder["fleet/gateway-1"]);
        fleet.Start("serve", "--config", folder["gateway-2.json"], "--state", folder["fleet/gateway-2"]);

        await fleet.HearAsync("job/machines/controller/state", "'state':'completed'", "'round':8", "'nextRun':'2026-12-26T18:24:29Z'");
        await fleet.HearAsync("live/gateway-1/pumps-1/model", "machines@9e4221ba");
        await fleet.HearAsync("live/gateway-2/pumps-2/model", "machines@9e4221ba");
        await fleet.HearAsync("fleet/gateway-1/birth", "'healthy':40", "'worn':40", "'leak':3");
        await fleet.HearAsync("fleet/gateway-2/birth", "'healthy':40", "'worn':40", "'leak':1");
        await fleet.HearAsync("live/gateway-1/pumps-1/pump-2/alarm", "worn", "'time':'2026-12-25T18:24:49Z'");
        await fleet.HearAsync("live/gateway-1/pumps-1/pump-2/state", "'incident':{'id':'i1798223089','since':'2026-12-25T18:24:49Z'");
        await fleet.HearAsync("live/gateway-2/pumps-2/pump-2/state", "'paused':'2026-12-26T02:26:03Z'");
        await Eventually.RepeatAsync(
            () => fleet.Client.PublishAsync("flameedge/live/gateway-1/pumps-1/pump-2/command", "history 7d a1"),
            fleet.HearAsync("live/gateway-1/pumps-1/pump-2/history", "74.8")
        );

        var (code, _, error) = await Command.CallAsync("job", "submit", folder["job.yaml"], "--broker", fleet.Url, "--timeout", "120");
        Assert.True(code == ExitCode.Ok, error);
        await fleet.HearAsync("job/machines/controller/state", "'state':'completed'", "'run':2");
    }

    // A job that began again would also end with 80. So the loop logs its count, in place of the pause that gave time for the kill.
    private static async Task PrepareCountingLoopAsync(TemporaryFolder folder)
    {
        const string LogCount = "with open(__file__ + '.log', 'a') as log: print(int(weights['count'][0]), file=log)";
        var script = await File.ReadAllTextAsync(folder["count.py"]);
        await File.WriteAllTextAsync(folder["count.py"], script.Replace("time.sleep(0.2)", LogCount, StringComparison.Ordinal));

        var settings = JsonNode.Parse(await File.ReadAllTextAsync(folder["agent.json"]));
        var trainer = Assert.IsType<JsonObject>(settings?["trainers"]?[0]);
        trainer["command"] = new JsonArray(SystemPython.Path, folder["count.py"]);
        await File.WriteAllTextAsync(folder["agent.json"], trainer.Root.ToJsonString());
    }

    private static async Task<ReleasedFleet> StartGatewaysAsync(TemporaryFolder folder, WebhookServer webhook, DateTimeOffset now)
    {
        await File.WriteAllTextAsync(folder["gw-2/flame-edge/notify-url"], webhook.Url.AbsoluteUri);
        var fleet = await ReleasedFleet.StartAsync(now);
        fleet.Start("controller", "--state", folder["gw-1/flame-edge/controller"]);
        fleet.Start("serve", "--config", folder["gw-1/flame-edge/agent.json"], "--state", folder["gw-1/flame-edge/state"]);
        fleet.Start("serve", "--config", folder["gw-2/flame-edge/agent.json"], "--state", folder["gw-2/flame-edge/state"]);
        return fleet;
    }

    // The sorted events of a day, up to a time.
    private static async Task<IEnumerable<string>> JournalAsync(ReleasedFleet fleet, string day, string before) =>
        (await fleet.RunAsync("alarms", "--since", "1d", "--csv", "--timeout", "100"))
            .Split('\n')
            .Where(line => line.StartsWith(day, StringComparison.Ordinal) && string.CompareOrdinal(line[11..], before) < 0)
            .Select(static line => line.Split(',')[4])
            .Order(StringComparer.Ordinal);
}
