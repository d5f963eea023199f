using System.Collections.Concurrent;
using FlameEdge.Control.Jobs;
using FlameEdge.Diagnostics;
using FlameEdge.Federated;
using FlameEdge.Tasklets;
using FlameEdge.Testing;
using FlameEdge.Testing.Channels;
using FlameEdge.Tests.Hosting;
using Microsoft.Extensions.DependencyInjection;

namespace FlameEdge.Tests.Roles;

/// <summary>Whole jobs with roles that exchange records.</summary>
public sealed class RoleJobTests : IDisposable
{
    // The job of docs/csharp-roles.md.
    private const string WithoutData = """
        job: wear
        topology:
          roles:
            - { name: press, program: reporter, replica: 3 }
            - { name: office, program: collector }
          channels:
            - { name: wear, pair: [press, office], funcTags: { press: [tell], office: [listen] } }
        """;

    private const string BesideLearning = """
        job: audit
        topology:
          roles:
            - { name: trainer, program: reporter, isDataConsumer: true }
            - { name: aggregator }
            - { name: office, program: collector }
          channels:
            - { name: param, pair: [trainer, aggregator] }
            - { name: wear, pair: [trainer, office], funcTags: { trainer: [tell], office: [listen] } }
        datasets: [{ name: machines, format: vibration, devices: [a, b], generator: { sites: 2, windows: 40 } }]
        model: { kind: softmax }
        rounds: { count: 3, deadline: 10m }
        """;

    private readonly TemporaryFolder _folder = new();
    private readonly FlameEdgeJobOptions _options = new();
    private readonly ConcurrentQueue<string> _received = new();

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    public void Dispose() => _folder.Dispose();

    [Fact]
    public async Task A_job_of_own_roles_needs_no_data()
    {
        AddRoles(_options.Roles);

        using var result = await RunAsync(WithoutData);

        Assert.Equal(["press_0: 3", "press_1: 3", "press_2: 3"], _received.Order(StringComparer.Ordinal));
    }

    [Fact]
    [Trait("group", "broker")]
    public async Task It_needs_none_on_a_fleet_either()
    {
        await using var host = new FleetHost(
            flame => AddRoles(flame.AddBroker().AddController().AddAgent().AddClient().Roles),
            ("FlameEdge:Broker:Port", $"{FreePort.Find()}")
        );
        await host.StartAsync();
        var client = host.Program.Services.GetRequiredService<FlameEdgeClient>();

        await client.SubmitTextAsync(WithoutData, cancellationToken: Token);
        var last = await client
            .WatchJobAsync("wear", Token)
            .LastAsync(Token)
            .AsTask()
            .WaitAsync(Eventually.Limit, TimeProvider.System, Token);

        Assert.Equal(JobPhase.Completed, last.State);
        Assert.Equal(["press_0: 3", "press_1: 3", "press_2: 3"], _received.Order(StringComparer.Ordinal));
    }

    [Fact]
    public async Task A_trainer_reports_each_round_beside_its_learning()
    {
        AddRoles(_options.Roles).Add("reporter", static context => new ReportingTrainer(context));

        using var result = await RunAsync(BesideLearning);

        Assert.Equal(3, result.Record.Rounds.Count);
        Assert.Equal(
            ["trainer_0: 1", "trainer_0: 2", "trainer_0: 3", "trainer_1: 1", "trainer_1: 2", "trainer_1: 3"],
            _received.Order(StringComparer.Ordinal)
        );
    }

    [Fact]
    public async Task Records_for_a_built_in_role_are_refused()
    {
        AddRoles(_options.Roles).Add("reporter", static (context, token) => context.MessagesOf("fetch").SendAsync(new Wear(1), token));

        var error = await Assert.ThrowsAsync<TopologyException>(() => RunAsync(BesideLearning));

        Assert.Contains("built-in program 'aggregator'", error.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Equals_hear_each_other_and_not_themselves()
    {
        _options.Roles.Add("talker", async (context, token) =>
        {
            var channel = context.MessagesOf("talk");
            await channel.SendAsync(new Wear(1), token);
            await channel.CompleteAsync(token);
            var senders = await channel.ReceiveAsync<Wear>(token).Select(static one => one.From.Value).Order().ToListAsync(token);
            _received.Enqueue($"{context.Worker.Id}: {string.Join(' ', senders)}");
        });

        using var result = await RunAsync(
            """
            job: equals
            topology:
              roles: [{ name: p, program: talker, replica: 3 }]
              channels: [{ name: all, pair: [p, p], funcTags: { p: [talk] } }]
            """
        );

        Assert.Equal(["p_0: p_1 p_2", "p_1: p_0 p_2", "p_2: p_0 p_1"], _received.Order(StringComparer.Ordinal));
    }

    private RoleCatalog AddRoles(RoleCatalog roles) =>
        roles
            .Add("reporter", static (context, token) => context.MessagesOf("tell").SendAsync(new Wear(3), token))
            .Add("collector", async (context, token) =>
            {
                await foreach (var (from, wear) in context.MessagesOf("listen").ReceiveAsync<Wear>(token))
                {
                    _received.Enqueue($"{from}: {wear.Level}");
                }
            });

    private Task<FlameEdgeResult> RunAsync(string job)
    {
        File.WriteAllText(_folder["job.yaml"], job);
        return FlameEdgeJob.RunAsync(_folder["job.yaml"], _options, cancellationToken: Token);
    }

    private sealed class ReportingTrainer(RoleContext context) : SynchronousTrainer(context)
    {
        private int _rounds;

        public override Step Compose()
        {
            var channel = Context.MessagesOf("tell");
            return ((Chain)base.Compose()).InsertAfter(
                "train",
                new Tasklet("tell", token => channel.SendAsync(new Wear(++_rounds), token))
            );
        }
    }
}
