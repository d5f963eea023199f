using System.Collections.Concurrent;
using FlameEdge.Control.Jobs;
using FlameEdge.Models;
using FlameEdge.Testing;
using FlameEdge.Testing.Channels;
using FlameEdge.Tests.Hosting;
using Microsoft.Extensions.DependencyInjection;

namespace FlameEdge.Tests.FromCode;

/// <summary>An agent in a host learns from the rows that the host's code has at the time of each run.</summary>
[Trait("group", "broker")]
public sealed class HostedRowsTests : IDisposable
{
    private readonly TemporaryFolder _state = new();
    private readonly ConcurrentQueue<Database> _opened = new();

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    public void Dispose() => _state.Dispose();

    [Fact]
    public async Task Each_run_reads_named_rows_and_arrays_anew_in_a_scope_of_their_own()
    {
        var count = 100;
        await using var host = await StartAsync(flame =>
            flame
                .AddRows("named", "State", (services, _) => services.GetRequiredService<Database>().Rows(count))
                .AddDataset("arrays", services => _ => Task.FromResult(services.GetRequiredService<Database>().Arrays(count)))
        );
        var client = host.Program.Services.GetRequiredService<FlameEdgeClient>();

        var first = await Task.WhenAll(RunAsync(client, "named", run: 1), RunAsync(client, "arrays", run: 1));
        count = 200;
        var second = await Task.WhenAll(RunAsync(client, "named", run: 2), RunAsync(client, "arrays", run: 2));

        Assert.Equal([20, 20, 40, 40], first.Concat(second).Select(static status => status.EvaluationRows));
        Assert.Equal([true, true, true, true], _opened.Select(static database => database.IsDisposed));
        using var model = await client.FetchModelAsync("named", Token);
        Assert.Equal("worn", model.Predict(new Dictionary<string, object?> { ["wear"] = 4 }).Class);
        Assert.Equal((await client.ListVersionsAsync("named", Token))[0].Name, model.Version);
        Assert.DoesNotContain("dropped a packet", host.Log.ToString(), StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_job_decides_that_a_label_is_a_measured_value()
    {
        var rows = Enumerable.Range(0, 200).Select(static row => new { Speed = row * 7 % 20, Load = (2.5 * (row * 7 % 20)) + 1 });
        await using var host = await StartAsync(flame => flame.AddRows("loads", "Load", (_, _) => rows.ToAsyncEnumerable()));
        var client = host.Program.Services.GetRequiredService<FlameEdgeClient>();

        await RunAsync(client, "loads", run: 1, "predict: number\nmodel: { kind: linear }");

        using var model = await client.FetchModelAsync("loads", Token);
        Assert.Equal(26, model.Predict(new Dictionary<string, object?> { ["Speed"] = 10 }).Values["Load"], tolerance: 0.5);
    }

    [Theory]
    [InlineData("named")]
    [InlineData("arrays")]
    public async Task A_failed_read_names_its_dataset_and_keeps_the_cause_in_the_local_log(string name)
    {
        await using var host = await StartAsync(static flame =>
            flame
                .AddRows<PressRow>("named", "State", static (_, _) => throw new InvalidOperationException("password 1234 is wrong"))
                .AddDataset("arrays", static _ => throw new InvalidOperationException("password 1234 is wrong"))
        );
        var client = host.Program.Services.GetRequiredService<FlameEdgeClient>();
        var message = $"{name}: the code that reads this dataset failed with InvalidOperationException";

        await client.SubmitTextAsync(JobOf(name), cancellationToken: Token);
        var status = await client
            .WatchJobAsync(name, Token)
            .FirstAsync(status => status.Reason?.Contains(message, StringComparison.Ordinal) == true, Token);

        Assert.DoesNotContain("1234", status.Reason, StringComparison.Ordinal);
        await host.LoggedAsync($"{message}: password 1234 is wrong");
    }

    private static string JobOf(string name, string model = "model: { kind: softmax }") =>
        $$"""
            job: {{name}}
            topology:
              roles: [{ name: trainer, isDataConsumer: true }, { name: aggregator }]
              channels: [{ name: param, pair: [trainer, aggregator] }]
            datasets: [{ name: logs, onBoard: {{name}}, holdOut: 20%, standardize: pooled }]
            training: { learningRate: 0.5 }
            rounds: { count: 3, deadline: 10m }
            fleet: { repeat: 30d }
            {{model}}
            """;

    private static async Task<JobStatus> RunAsync(FlameEdgeClient client, string name, int run, string model = "model: { kind: softmax }")
    {
        await client.SubmitTextAsync(JobOf(name, model), cancellationToken: Token);
        var end = await client
            .WatchJobAsync(name, Token)
            .FirstAsync(status => status.Run == run && status.State is JobPhase.Completed or JobPhase.Failed, Token);
        Assert.True(end.State == JobPhase.Completed, end.Reason);
        return end;
    }

    private async Task<FleetHost> StartAsync(Action<FlameEdgeBuilder> add)
    {
        var host = new FleetHost(
            flame =>
            {
                flame.Services.AddScoped(_ => new Database(_opened));
                add(flame.AddBroker().AddController().AddAgent().AddClient(static client => client.Timeout = TimeSpan.FromMinutes(2)));
            },
            ("FlameEdge:Broker:Port", $"{FreePort.Find()}"),
            ("FlameEdge:Agent:name", "gateway"),
            ("FlameEdge:Controller:State", _state["controller"])
        );
        await host.Program.StartAsync(Token);
        return host;
    }

    private sealed class Database : IDisposable
    {
        public Database(ConcurrentQueue<Database> opened) => opened.Enqueue(this);

        public bool IsDisposed { get; private set; }

        public IAsyncEnumerable<Wearing> Rows(int count) =>
            AsyncEnumerable.Range(0, count).Select(row => IsDisposed ? throw new ObjectDisposedException("the database") : Row(row));

        public Dataset Arrays(int count)
        {
            ObjectDisposedException.ThrowIf(IsDisposed, this);
            int[] labels = [.. Enumerable.Range(0, count).Select(static row => row % 2)];
            return new("arrays", [1], 2, Array.ConvertAll(labels, static label => 4f * label), labels);
        }

        public void Dispose() => IsDisposed = true;

        private static Wearing Row(int row) => new(row % 2 * 4, row % 2 == 0 ? "good" : "worn");
    }

    private sealed record Wearing(double Wear, string State);
}
