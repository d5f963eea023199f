using System.Text;
using System.Text.Json.Nodes;
using FlameEdge.Testing;
using FlameEdge.Testing.Lines;

namespace FlameEdge.Scenarios.Sensors;

/// <summary>The built agent behind a line that can be cut, with its sensors and a webhook. It is observed only from outside.</summary>
internal sealed class SensorSite : IAsyncDisposable
{
    public const string Agent = "gw";

    private const string Pump = "plant/pump/data";
    private const string Retired = "retired/door";

    private readonly TemporaryFolder _folder = new();
    private readonly WebhookServer _phone = new();
    private readonly LineProxy _line;
    private readonly SensorClient _sensors;
    private readonly JsonObject _settings;
    private readonly List<Leak> _leaks = [];
    private readonly StringBuilder _log = new();
    private RunningProgram? _agent;
    private int _lastNumber;
    private volatile string _lastRetired = string.Empty;

    private SensorSite(int port, SensorClient sensors, string protocol, string? profile)
    {
        _line = new(() => port) { Sent = NoteRetired };
        _sensors = sensors;
        _settings = new()
        {
            ["name"] = Agent,
            ["broker"] = new JsonObject { ["url"] = $"mqtt://127.0.0.1:{_line.Port}", ["protocol"] = protocol },
            ["telemetry"] = new JsonArray(),
            ["monitors"] = new JsonArray(),
            ["notify"] = JsonNode.Parse("""[{ "urlFile": "notify-url" }]"""),
        };
        if (profile is not null)
        {
            _settings["broker"]!["profile"] = profile; // The key was set above.
        }

        const string states = """ "states": ["water_leak"], "maxDevices": 2000 """;
        const string rule = """, "alarm": { "when": { "water_leak": [true] } }""";
        const string numbers = """ "fields": ["number"], "features": ["mean"], "window": { "samples": 1 } """;
        AddDataset("leaks", "site/+/+", 2, states, rule);
        AddDataset("cellar", "site/cellar/+", 2, states, rule);
        AddDataset("machines", "plant/+/data", 1, numbers, string.Empty);
        AddDataset("pump", Pump, 1, numbers, string.Empty);
        AddDataset("retired", "retired/+", 1, states, rule);
    }

    /// <summary>The number of leaks so far.</summary>
    public int Leaks => _leaks.Count;

    /// <summary>Starts the agent, and waits until it reads all its filters.</summary>
    /// <param name="port">The broker's port.</param>
    /// <param name="profile">The file that describes the broker; null for none.</param>
    public static async Task<SensorSite> StartAsync(int port, string protocol, string? profile = null)
    {
        var site = new SensorSite(port, await SensorClient.ConnectAsync(port), protocol, profile);
        try
        {
            await File.WriteAllTextAsync(site._folder["notify-url"], site._phone.Url.AbsoluteUri);
            await site.StartAgentAsync();
            await Eventually.HoldsAsync(site.GetsRetiredAsync, site.Log);
            return site;
        }
        catch
        {
            await site.DisposeAsync();
            throw;
        }
    }

    public async Task StartAgentAsync()
    {
        await File.WriteAllTextAsync(_folder["agent.json"], _settings.ToJsonString());
        _agent = RunningProgram.Start(
            NativeAgent.Published ?? Path.Combine(AppContext.BaseDirectory, "flame-edge-agent.dll"),
            ["serve", "--config", _folder["agent.json"], "--state", _folder["state"]],
            RunningProgram.CompileQuickly,
            Note
        );
    }

    /// <summary>Ends the agent with a signal, such as <c>TERM</c> or <c>KILL</c>.</summary>
    public async Task StopAgentAsync(string signal)
    {
        await using var agent = _agent ?? throw new InvalidOperationException("the agent does not run");
        _agent = null;
        Assert.False(agent.HasEnded, Log());
        Note($"test: {signal}");
        agent.Signal(signal);
        await agent.EndAsync();
    }

    /// <summary>Lets the line lose all packets, without a sign to either end.</summary>
    public void Stall() => _line.Stall();

    public void Cut()
    {
        Note("test: cut");
        _line.IsRefusing = true;
        _line.End(withReset: true);
    }

    public void Mend() => _line.IsRefusing = false;

    /// <summary>Sends the next leak.</summary>
    public async Task LeakAsync(bool isOver = false, bool isInCellar = false)
    {
        var leak = new Leak(_leaks.Count + 1, isOver, isInCellar);
        _leaks.Add(leak);
        Note($"test: {leak}");
        await _sensors.SendAsync(leak.Topic, """{"water_leak":true}""");
        await (isOver ? _sensors.SendAsync(leak.Topic, """{"water_leak":false}""") : Task.CompletedTask);
    }

    /// <summary>Waits until the webhook has a message about each leak from each of its datasets.</summary>
    /// <param name="ofEnds">True to wait for the messages about the leaks' ends.</param>
    public Task UntilNotifiedAsync(bool ofEnds = false) =>
        Eventually.HoldsAsync(() => !Unreported(ofEnds).Any(), () => LogWith(Unreported(ofEnds)));

    /// <summary>Checks that each leak is once in the journal for each of its datasets, and that people know which are over.</summary>
    public async Task RequireEachLeakOnceAsync()
    {
        await UntilNotifiedAsync();
        await UntilNotifiedAsync(ofEnds: true);

        // Whatever the broker repeats comes before a newer reading.
        await UntilReadingAsync();
        string[] expected = [.. Pairs(_leaks).Order(StringComparer.Ordinal)];
        List<string> alarms = [];
        await Eventually.HoldsAsync(
            async () =>
            {
                var entries = await _sensors.JournalAsync();
                alarms = [.. entries.Where(static entry => $"{entry["event"]}" == "alarm" && $"{entry["kind"]}" == "state").Select(PairOf)];
                return !expected.Except(alarms).Any();
            },
            () => LogWith(expected.Except(alarms))
        );
        var twice = alarms.CountBy(static pair => pair).Where(static pair => pair.Value > 1).Select(static pair => pair.Key).ToList();
        Assert.True(twice.Count == 0, $"More than once in the journal: {LogWith(twice)}");
        Assert.Equal(expected, alarms.Order(StringComparer.Ordinal));
    }

    /// <summary>Sends readings that two filters match, and checks the windows of both datasets. Equal readings are no copies.</summary>
    public async Task RequireEachReadingOnceAsync()
    {
        await UntilReadingAsync();
        var first = _lastNumber + 1;
        double[] sent = [.. Enumerable.Range(first, 10).SelectMany(static number => Enumerable.Repeat<double>(number, 2))];
        _lastNumber += 10;
        foreach (var number in sent)
        {
            await _sensors.SendAsync(Pump, $$"""{"number":{{number}}}""");
        }

        await UntilReadingAsync();
        Assert.Equal(sent, (await WindowsAsync("machines")).Where(sent.Contains));
        Assert.Equal(sent, (await WindowsAsync("pump")).Where(sent.Contains));
    }

    /// <summary>Removes a dataset from the settings of the next start.</summary>
    public void RemoveRetiredDataset()
    {
        foreach (var list in new[] { "telemetry", "monitors" })
        {
            _settings[list]!.AsArray().RemoveAt(4); // The constructor has made both lists.
        }
    }

    /// <summary>Waits until the broker sends the removed dataset's readings no more.</summary>
    public Task UntilUnsubscribedAsync() => Eventually.HoldsAsync(async () => !await GetsRetiredAsync(), Log);

    /// <summary>Sends readings until a new one is in both datasets of the pump.</summary>
    public async Task UntilReadingAsync()
    {
        var first = _lastNumber + 1;
        await Eventually.HoldsAsync(
            async () =>
            {
                await _sensors.SendAsync(Pump, $$"""{"number":{{++_lastNumber}}}""");
                var windows = await Task.WhenAll(_sensors.WindowsAsync("machines", "pump"), _sensors.WindowsAsync("pump", "pump"));
                return Array.TrueForAll(windows, numbers => numbers.Exists(number => number >= first));
            },
            Log
        );
    }

    public async ValueTask DisposeAsync()
    {
        await (_agent?.DisposeAsync() ?? default);
        _sensors.Dispose();
        await _line.DisposeAsync();
        await _phone.DisposeAsync();
        _folder.Dispose();
    }

    private static IEnumerable<string> Pairs(IEnumerable<Leak> leaks) =>
        leaks.SelectMany(static leak => leak.Datasets.Select(dataset => $"{dataset}/{leak.Device}"));

    private static string PairOf(JsonNode node) => $"{node["dataset"]}/{node["device"]}";

    private Task<List<double>> WindowsAsync(string dataset) =>
        Eventually.ValueAsync(() => _sensors.WindowsAsync(dataset, "pump"), static windows => windows.Count > 0);

    private void AddDataset(string name, string filter, int level, string keys, string alarm)
    {
        // The constructor has made both lists.
        _settings["telemetry"]!
            .AsArray()
            .Add(JsonNode.Parse($$"""{ "name": "{{name}}", "filter": "{{filter}}", "deviceLevel": {{level}}, {{keys}} }"""));
        _settings["monitors"]!.AsArray().Add(JsonNode.Parse($$"""{ "dataset": "{{name}}", "silentAfter": "never" {{alarm}} }"""));
    }

    private IEnumerable<string> Unreported(bool ofEnds) =>
        Pairs(_leaks.Where(leak => leak.IsOver || !ofEnds))
            .Except(
                from request in _phone.Requests
                let message = JsonNode.Parse(request.Body)! // A message is an object.
                where !ofEnds || $"{message["state"]}" is "ended" or "missed"
                select PairOf(message)
            );

    // True if a reading has crossed the line before the later ones of the pump.
    private async Task<bool> GetsRetiredAsync()
    {
        var mark = $"mark-{_lastNumber}-";
        await _sensors.SendAsync(Retired, $$"""{"water_leak":false,"note":"{{mark}}"}""");
        await UntilReadingAsync();
        return _lastRetired.Contains(mark, StringComparison.Ordinal);
    }

    private void NoteRetired(byte[] packet)
    {
        if (packet.AsSpan().IndexOf(Encoding.ASCII.GetBytes(Retired)) >= 0 && packet.AsSpan().IndexOf("mark-"u8) >= 0)
        {
            _lastRetired = Encoding.Latin1.GetString(packet);
        }
    }

    private void Note(string line)
    {
        lock (_log)
        {
            _log.AppendLine(line);
        }
    }

    private string LogWith(IEnumerable<string> pairs) => $"{string.Join(", ", pairs)}\n{Log()}";

    private string Log()
    {
        lock (_log)
        {
            return string.Join('\n', _log.ToString().Split('\n').TakeLast(60));
        }
    }
}
