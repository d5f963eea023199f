using FlameEdge.Channels;
using FlameEdge.Control.Fleet;
using FlameEdge.Models;
using FlameEdge.Mqtt;
using FlameEdge.Testing;
using FlameEdge.Topology;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Diagnostics.HealthChecks;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Options;

namespace FlameEdge.Tests.Hosting;

/// <summary>A host as a program has it, with settings instead of <c>appsettings.json</c>, and its state in a folder of the test.</summary>
internal sealed class FleetHost : IAsyncDisposable
{
    private readonly TemporaryFolder _folder = new();

    public FleetHost(Action<FlameEdgeBuilder> add, params (string Key, string Value)[] settings)
    {
        var builder = Host.CreateEmptyApplicationBuilder(null);
        builder.Configuration.AddInMemoryCollection(
            settings
                .Prepend(("FlameEdge:Controller:State", Folder("controller")))
                .Prepend(("FlameEdge:Agent:state", Folder("agent")))
                .Reverse()
                .DistinctBy(static setting => setting.Item1)
                .Select(static setting => KeyValuePair.Create(setting.Item1, (string?)setting.Item2))
        );
        builder.Services.AddLogging(logging => logging.AddProvider(Log));
        Builder = builder.Services.AddFlameEdge(builder.Configuration);
        add(Builder);
        Program = builder.Build();
    }

    public FlameEdgeBuilder Builder { get; }

    public IHost Program { get; }

    public TestLog Log { get; } = new();

    /// <summary>Waits until FlameEdge has logged a text.</summary>
    public Task LoggedAsync(string text) =>
        Eventually.HoldsAsync(
            () =>
                Log.Entries.Any(entry =>
                    entry.Category.StartsWith("FlameEdge.", StringComparison.Ordinal) && entry.Text.Contains(text, StringComparison.Ordinal)
                ),
            Log.ToString,
            text
        );

    public Task StartAsync() => Program.StartAsync(TestContext.Current.CancellationToken);

    /// <summary>Starts the host, and returns the reasons why that fails.</summary>
    public async Task<string> RefusalAsync() => (await Assert.ThrowsAsync<OptionsValidationException>(StartAsync)).Message;

    /// <summary>Why the health check <c>flameedge-ready</c> or <c>flameedge-live</c> fails; null if it is healthy.</summary>
    public async Task<string?> WhyNotAsync(string check)
    {
        var report = await Program
            .Services.GetRequiredService<HealthCheckService>()
            .CheckHealthAsync(TestContext.Current.CancellationToken);
        var entry = report.Entries[$"flameedge-{check}"];
        return entry.Status == HealthStatus.Healthy ? null : entry.Description ?? string.Empty;
    }

    public Task ReadyAsync() => Eventually.HoldsAsync(async () => await WhyNotAsync("ready") is null, Log.ToString);

    public string Folder(string name) => Path.Combine(_folder.Path, name);

    public async ValueTask DisposeAsync()
    {
        await Program.StopAsync();
        Program.Dispose();
        _folder.Dispose();
    }

    /// <summary>What an agent has posted about itself.</summary>
    public static Task<AgentBirth> BirthOfAsync(Uri broker, string agent) => BirthOfAsync(new() { Broker = broker }, "visitor", agent);

    public static async Task<AgentBirth> BirthOfAsync(MqttOptions mqtt, string visitor, string agent)
    {
        mqtt.IsVisit = true;
        await using var session = await MqttSession.ConnectAsync(
            mqtt,
            new(visitor),
            TimeProvider.System,
            Microsoft.Extensions.Logging.Abstractions.NullLoggerFactory.Instance,
            CancellationToken.None
        );
        var notice = await session.Bulletin.ReadAsync(
            BulletinTopic.OfFleet(new AgentId(agent), BulletinKind.Birth),
            TimeSpan.FromSeconds(60),
            CancellationToken.None
        );
        return FleetJson.Read(notice!.Json.Span, FleetJson.Default.AgentBirth)!; // not null: agents post births
    }

    /// <summary>Rows of two classes that a line divides.</summary>
    public static Task<Dataset> RowsAsync(CancellationToken cancellationToken)
    {
        var features = Enumerable.Range(0, 60).SelectMany(static row => new float[] { row % 2 == 0 ? 1 : -1, row / 60f }).ToArray();
        return Task.FromResult(new Dataset("presses", [2], 2, features, Enumerable.Range(0, 60).Select(static row => row % 2).ToArray()));
    }
}
