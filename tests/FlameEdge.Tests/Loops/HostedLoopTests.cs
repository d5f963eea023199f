using FlameEdge.Control.Jobs;
using FlameEdge.Diagnostics;
using FlameEdge.Models.Loops;
using FlameEdge.Testing;
using FlameEdge.Testing.Channels;
using FlameEdge.Tests.Hosting;

namespace FlameEdge.Tests.Loops;

/// <summary>A loop in C# on the agent of a host, with its broker and controller.</summary>
[Trait("group", "broker")]
public class HostedLoopTests
{
    private static CancellationToken Token => TestContext.Current.CancellationToken;

    [Fact]
    public async Task A_hosts_trainer_learns_and_the_operators_next_session_saves_the_weights_of_FedAvg()
    {
        using var fit = new LineFit();
        using var state = new TemporaryFolder();
        var port = FreePort.Find();
        await using var host = new FleetHost(
            builder =>
                builder
                    .AddBroker()
                    .AddController()
                    .AddAgent(agent => (agent.Name, agent.Data) = ("hall", fit.PathOf("")))
                    .AddTrainer("mine", static site => LineFit.Loop(site, new float[2])),
            ("FlameEdge:Broker:Port", $"{port}"),
            ("FlameEdge:Controller:State", state["controller"])
        );
        await host.Program.StartAsync(Token);
        new ArrayWeights(new Dictionary<string, float[]> { ["w"] = new float[2] }).Save(fit.PathOf("start.safetensors"));
        var text = (await File.ReadAllTextAsync(fit.PathOf("job.yaml"), Token))
            .Replace("kind: own", "kind: own, path: start.safetensors", StringComparison.Ordinal)
            .Replace(
                """{ name: sites, devices: [a, b, c], format: own, path: "{device}.rows" }""",
                string.Join(", ", LineFit.Rows.Keys.Select(static site => $"{{ name: {site}, format: own, path: {site}.rows }}")),
                StringComparison.Ordinal
            );
        await File.WriteAllTextAsync(fit.PathOf("job.yaml"), text, Token);
        await host.LoggedAsync("hall has joined the fleet");

        // With a certificate, each command of an operator is a new session under the same name.
        await using (var first = PatientClient.At($"mqtt://127.0.0.1:{port}", "operator"))
        {
            await first.SubmitAsync(fit.PathOf("job.yaml"), cancellationToken: Token);
        }

        await using var client = PatientClient.At($"mqtt://127.0.0.1:{port}", "operator");
        var last = await client.WatchJobAsync("own", Token).LastAsync(Token);
        Directory.CreateDirectory(fit.PathOf("out"));
        await client.SaveWeightsAsync("own", fit.PathOf("out/model.safetensors"), Token);

        Assert.Equal(JobPhase.Completed, last.State);
        Assert.Equal(LineFit.FedAvg(), fit.Learned, 1e-6);
        var refusal = await Assert.ThrowsAsync<ModelMismatchException>(() => client.FetchModelAsync("own", Token));
        Assert.Contains("has no ONNX form", refusal.Message, StringComparison.Ordinal);
    }
}
