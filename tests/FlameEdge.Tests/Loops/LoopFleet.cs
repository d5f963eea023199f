using FlameEdge.Control.Jobs;
using FlameEdge.Models.Loops;
using FlameEdge.Testing;
using FlameEdge.Testing.Channels;
using FlameEdge.Tests.Hosting;

namespace FlameEdge.Tests.Loops;

/// <summary>A host with a broker, a controller and one agent, for the job of <see cref="LineFit"/>.</summary>
internal sealed class LoopFleet : IAsyncDisposable
{
    private readonly FleetHost _host;

    /// <param name="largestMessage">The limit of the controller and of the agent.</param>
    public LoopFleet(Func<TrainerSite, OwnTrainer> loop, long largestMessage = 1 << 30)
    {
        var port = FreePort.Find();
        _host = new(
            builder =>
                builder
                    .AddBroker()
                    .AddController()
                    .AddAgent(agent => (agent.Name, agent.Data) = ("hall", Fit.PathOf("")))
                    .AddTrainer("mine", loop),
            ("FlameEdge:Broker:Port", $"{port}"),
            ("FlameEdge:Mqtt:Transfer:MaximumAssemblyBytes", $"{largestMessage}")
        );
        Client = PatientClient.At($"mqtt://127.0.0.1:{port}", "operator");
        Client.StartFiles = new(Fit.PathOf("notes"));
    }

    public LineFit Fit { get; } = new();

    public FlameEdgeClient Client { get; }

    /// <summary>Submits the job with these first weights and further lines, and waits for its end.</summary>
    public async Task<JobStatus> LearnAsync(IWeights first, string lines = "", string model = "")
    {
        var token = TestContext.Current.CancellationToken;
        await _host.StartAsync();
        first.Save(Fit.PathOf("first.safetensors"));
        var text = (await File.ReadAllTextAsync(Fit.PathOf("job.yaml"), token))
            .Replace("kind: own", $"kind: own, path: first.safetensors{model}", StringComparison.Ordinal)
            .Replace(
                """{ name: sites, devices: [a, b, c], format: own, path: "{device}.rows" }""",
                string.Join(", ", LineFit.Rows.Keys.Select(static site => $"{{ name: {site}, format: own, path: {site}.rows }}")),
                StringComparison.Ordinal
            );
        await File.WriteAllTextAsync(Fit.PathOf("job.yaml"), $"{text}\nfleet: {{ retries: 0 }}\n{lines}", token);
        await _host.LoggedAsync("hall has joined the fleet");
        await Client.SubmitAsync(Fit.PathOf("job.yaml"), cancellationToken: token);
        return await Client.WatchJobAsync("own", token).LastAsync(token);
    }

    public async ValueTask DisposeAsync()
    {
        await Client.DisposeAsync();
        await _host.DisposeAsync();
        Fit.Dispose();
    }
}
