using FlameEdge.Control.Jobs;
using FlameEdge.Diagnostics;
using FlameEdge.Models.Loops;
using FlameEdge.Mqtt;
using FlameEdge.Testing;
using FlameEdge.Tests.Hosting;
using Microsoft.Extensions.DependencyInjection;
using static FlameEdge.Torch.Tests.Predicting.Presses;

namespace FlameEdge.Torch.Tests.Predicting;

/// <summary>A user's module on a fleet whose controller has no TorchSharp.</summary>
public sealed class ModuleFleetTests : IAsyncLifetime
{
    private const string Job =
        Graph
        + """
            datasets:
              - { name: log, onBoard: log, standardize: pooled }
              - { name: test, onBoard: test, standardize: pooled }
            evaluation: test
            rounds: { count: 4, deadline: 10m }

            """;

    // The first layer then has 24 kB, which is more than a checkpoint carries.
    private const int Wide = 3000;

    private readonly TemporaryFolder _folder = new();
    private readonly List<IAsyncDisposable> _parts = [];
    private Uri _broker = new("mqtt://127.0.0.1");

    public async ValueTask InitializeAsync()
    {
        var broker = await EmbeddedBroker.StartAsync(new());
        _parts.Add(broker);
        _broker = broker.Uri;
        await StartAsync(static flame => flame.AddController());
    }

    public async ValueTask DisposeAsync()
    {
        foreach (var part in Enumerable.Reverse(_parts))
        {
            await part.DisposeAsync();
        }

        _folder.Dispose();
    }

    [Fact]
    public async Task A_client_and_a_current_model_get_the_jobs_score_and_those_without_the_module_are_told()
    {
        await StartAgentAsync(Engine());
        var service = await StartAsync(static flame => flame.AddEngine(Engine()).AddModel("presses"));
        var plain = await StartAsync(static flame => flame.AddModel("presses"));
        var client = Client(Engine());

        var end = await LearnAsync(client, "model: { kind: torch, module: net }\noptimizer: fedadam");
        var current = service.Program.Services.GetRequiredService<CurrentModel>();
        await current.WaitAsync(Token);
        using var fetched = await client.FetchModelAsync("presses", Token);
        await Client().SaveWeightsAsync("presses", _folder["saved.safetensors"], Token);
        using var saved = FlameEdgeModel.Open(_folder["saved.safetensors"], Engine());

        Assert.InRange(end.Accuracy ?? 0, 0.6, 0.99);
        Assert.Equal(end.Accuracy, AccuracyOf(row => fetched.Predict(row)));
        Assert.Equal(end.Accuracy, AccuracyOf(row => current.Predict(row)));
        Assert.Equal(end.Accuracy, AccuracyOf(row => saved.Predict(row)));
        var refusal = await Assert.ThrowsAsync<ModelMismatchException>(() => Client().FetchModelAsync("presses", Token));
        Assert.Contains("AddModule(\"net\", ...)", refusal.Message, StringComparison.Ordinal);
        await plain.LoggedAsync("AddModule(\"net\", ...)");
    }

    [Fact]
    public async Task A_monitor_names_what_it_sees_with_the_jobs_module()
    {
        var agent = await StartAgentAsync(Engine(), static flame =>
            flame
                .AddReadings("line", static line => line.Classes = ["ok", "hot", "worn"])
                .AddMonitor("line", static monitor => monitor.Model = "presses")
        );
        var client = Client();
        await LearnAsync(client, "model: { kind: torch, module: net }");
        var readings = agent.Program.Services.GetRequiredService<FlameEdgeReadings>();

        var seen = client.WatchAsync(Token).FirstAsync(static device => device.State.Class == "hot", Token).AsTask();
        await Eventually.RepeatAsync(() => readings.WriteAsync("line", "press-1", new { Oil = 585, Shake = 0.022 }, Token), seen);

        Assert.Equal("press-1", (await seen).Name);
    }

    [Fact]
    public async Task Large_frozen_tensors_come_from_the_module_or_from_the_jobs_file_and_other_values_are_refused()
    {
        await StartAgentAsync(Engine(Wide));
        var client = Client(Engine(Wide));
        const string Frozen = "training: { learningRate: 0.002 }\nmodel: { kind: torch, module: net, freeze: [first.*]";
        var end = await LearnAsync(client, Frozen + " }");
        using var partial = await client.FetchModelAsync("presses", Token);
        partial.Save(_folder["partial.safetensors"]);
        using var net = Net(2, 3, Wide);

        Assert.Equal(end.Accuracy, AccuracyOf(row => partial.Predict(row)));
        var refusal = Assert.Throws<ModelMismatchException>(() => new TorchWeights(net).Load(_folder["partial.safetensors"]));
        Assert.Contains("leaves out the frozen tensor first.weight", refusal.Message, StringComparison.Ordinal);

        new TorchWeights(net).Save(_folder["start.safetensors"]);
        end = await LearnAsync(client, Frozen + ", path: start.safetensors }");
        using var whole = await client.FetchModelAsync("presses", Token);
        whole.Save(_folder["whole.safetensors"]);
        using var other = Net(2, 3, Wide);
        new TorchWeights(other).Load(_folder["whole.safetensors"]);

        Assert.Equal(end.Accuracy, AccuracyOf(row => whole.Predict(row)));
        Assert.Equal(net.state_dict()["first.weight"].data<float>(), other.state_dict()["first.weight"].data<float>());
    }

    private async Task<JobStatus> LearnAsync(FlameEdgeClient client, string rest)
    {
        await File.WriteAllTextAsync(_folder["job.yaml"], Job + rest, Token);
        await client.SubmitAsync(_folder["job.yaml"], cancellationToken: Token);
        var end = await client.WatchJobAsync("presses", Token).LastAsync(Token);
        Assert.True(end.State == JobPhase.Completed, end.Reason);
        return end;
    }

    private FlameEdgeClient Client(params TorchEngine[] engines)
    {
        var options = new FlameEdgeClientOptions { Mqtt = { Broker = _broker }, Timeout = Eventually.Limit };
        Array.ForEach(engines, options.Engines.Add);
        var client = new FlameEdgeClient(options);
        _parts.Add(client);
        return client;
    }

    private Task<FleetHost> StartAgentAsync(TorchEngine engine, Action<FlameEdgeBuilder>? more = null) =>
        StartAsync(flame =>
        {
            flame.AddEngine(engine).AddAgent(static agent => agent.Name = "hall");
            flame.AddRows("log", "State", static (_, _) => Rows(1).ToAsyncEnumerable());
            flame.AddRows("test", "State", static (_, _) => Rows(0).ToAsyncEnumerable());
            more?.Invoke(flame);
        });

    private async Task<FleetHost> StartAsync(Action<FlameEdgeBuilder> add)
    {
        var host = new FleetHost(
            add,
            ("FlameEdge:Mqtt:Broker", $"{_broker}"),
            ("FlameEdge:Models:State", _folder[$"models-{_parts.Count}"])
        );
        _parts.Add(host);
        await host.StartAsync();
        return host;
    }
}
