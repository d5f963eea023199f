using FlameEdge.Agent.Output;
using FlameEdge.Agent.Serving;
using FlameEdge.Channels;
using FlameEdge.Cli.Watching;
using FlameEdge.Client.Jobs;
using FlameEdge.Control.Fleet;
using FlameEdge.Control.Jobs;
using FlameEdge.Hosting;
using FlameEdge.Mqtt;
using FlameEdge.Testing;
using FlameEdge.Testing.Channels;
using FlameEdge.Waiting;
using Microsoft.Extensions.Logging.Abstractions;

namespace FlameEdge.Cli.Tests.Watching;

/// <summary>A controller returns while another one runs. The one with the newest jobs must be in charge afterwards.</summary>
[Trait("group", "broker")]
[Trait("group", "all")]
[Collection(VirtualClock.Alone)]
public sealed class ReturningControllerTests : IDisposable
{
    private const string Here = "The controller runs here.";

    private static readonly byte[] s_submission =
        """
        {"state":"running","request":"r1","text":{"job":"demo","datasets":[{"name":"d-0"}],"rounds":{"count":5},"fleet":{"patience":"1d"},
        "topology":{"roles":[{"name":"trainer","isDataConsumer":true},{"name":"aggregator"}],
        "channels":[{"name":"param","pair":["trainer","aggregator"]}]}}}
        """u8.ToArray();

    private readonly VirtualClock _clock = new();
    private readonly TemporaryFolder _folder = new();
    private readonly TestOutput _log = new();
    private int _port;

    private static CancellationToken Stop => TestContext.Current.CancellationToken;

    public void Dispose()
    {
        _folder.Dispose();
        _log.Dispose();
    }

    [Theory]
    [InlineData(false, "a")]
    [InlineData(true, "b")]
    public Task A_gateway_leaves_the_controller_to_one_with_jobs_unless_it_has_jobs_too(bool hasJobsToo, string keeper)
    {
        return _clock.RunAsync(PlayAsync());

        async Task PlayAsync()
        {
            await WithBrokerAsync(async () =>
            {
                await using var first = Gateway("a");
                await PassAsync(20);
                await SubmitAsync();
            });

            // The power was cut, and the broker has stored nothing.
            await WithBrokerAsync(async () =>
            {
                await using var early = Gateway("b");
                await PassAsync(20);
                await (hasJobsToo ? SubmitAsync() : Task.CompletedTask);
                await using var late = Gateway("a");
                await PassAsync(90);

                Assert.Equal([keeper], "ab".Select(static name => $"{name}").Where(name => LastNewsOf(name) == Here));
                Assert.Equal("demo", (await StatusAsync("controller"))?.Job);
            });
        }
    }

    [Fact]
    public Task A_gateway_with_jobs_gets_the_controller_back_from_one_that_has_pushed_it_out()
    {
        return _clock.RunAsync(PlayAsync());

        async Task PlayAsync()
        {
            await using var before = await EmbeddedBroker.StartAsync(new());
            await using var after = await EmbeddedBroker.StartAsync(new());
            await using var lineOfA = new TcpProxy(() => before.Uri.Port) { HidesKeepAlive = true };
            await using var lineOfB = new TcpProxy(() => after.Uri.Port) { HidesKeepAlive = true };
            _port = lineOfA.Port;
            await using var first = Gateway("a");
            await PassAsync(20);
            await SubmitAsync();

            // The broker comes back empty while the first gateway is cut off. Each start raises the epoch of the second one.
            lineOfA.Cut(staysDown: true);
            lineOfA.ServerPort = () => after.Uri.Port;
            _port = lineOfB.Port;
            await using (Gateway("b"))
            {
                await PassAsync(20);
            }

            await using var second = Gateway("b");
            await PassAsync(20);
            lineOfA.Restore();
            await PassAsync(240);

            Assert.Contains(ControllerChoice.Elsewhere, await File.ReadAllTextAsync(_folder["a.log"], Stop), StringComparison.Ordinal);
            Assert.Equal(["a"], "ab".Select(static name => $"{name}").Where(name => LastNewsOf(name) == Here));
            Assert.Equal("demo", (await StatusAsync("controller"))?.Job);
        }
    }

    [Theory]
    [InlineData(false, -3)]
    [InlineData(false, 3)]
    [InlineData(false, -60)]
    [InlineData(true, -3)]
    public Task After_a_power_cut_the_controller_with_the_newer_state_takes_over(bool isFormerStandby, int leadOfNewer)
    {
        return _clock.RunAsync(PlayAsync());

        async Task PlayAsync()
        {
            await (isFormerStandby ? WithBrokerAsync(HandOverAsync) : Task.CompletedTask);
            await WithBrokerAsync(async () =>
            {
                // Only a controller with --standby can wait for one that the broker has forgotten.
                await (isFormerStandby ? Task.CompletedTask : HandOverAsync());
                await using var early = leadOfNewer > 0 ? Controller("b", isStandby: true) : Controller("a", isFormerStandby);
                await PassAsync(Math.Abs(leadOfNewer));
                await using var late = leadOfNewer > 0 ? Controller("a", isFormerStandby) : Controller("b", isStandby: true);
                await PassAsync(30);

                Assert.True((await BirthAsync("a"))?.Standby, $"{_log}");
                await (leadOfNewer > 0 ? early : late).DisposeAsync();
                await PassAsync(20);
                Assert.Equal("demo", (await StatusAsync("a"))?.Job);
            });
        }

        async Task HandOverAsync()
        {
            await using var successor = await SucceedAsync();
        }
    }

    [Theory]
    [InlineData(false, false)]
    [InlineData(false, true)]
    [InlineData(true, true)]
    public Task An_old_copy_of_the_present_epoch_does_not_replace_the_state_of_its_writer(bool isStandby, bool isWriterStarting)
    {
        return _clock.RunAsync(WithBrokerAsync(PlayAsync));

        async Task PlayAsync()
        {
            await using var writer = Controller("b", isStandby: true);
            await PassAsync(15);
            await using (Controller("a", isStandby: true))
            {
                await PassAsync(5);
            }

            await SubmitAsync();
            await (isWriterStarting ? writer.DisposeAsync() : default);
            await using var behind = Controller("a", isStandby);
            await PassAsync(3);
            await using var running = isWriterStarting ? Controller("b", isStandby: true) : writer;
            await PassAsync(30);

            Assert.True((await BirthAsync("a"))?.Standby, $"{_log}");
            await running.DisposeAsync();
            await PassAsync(20);
            Assert.Equal("demo", (await StatusAsync("a"))?.Job);
        }
    }

    [Theory]
    [InlineData(true, "b")]
    [InlineData(false, "a")]
    public Task With_take_over_a_former_controller_replaces_only_a_successor_that_does_not_answer(bool isAnswering, string active)
    {
        return _clock.RunAsync(WithBrokerAsync(PlayAsync));

        async Task PlayAsync()
        {
            await using var second = await SucceedAsync();
            await (isAnswering ? default : second.DisposeAsync());

            await using var again = Controller("a", isStandby: false, takeOver: true);
            await PassAsync(25);

            ControllerBirth?[] births = [await BirthAsync("a"), await BirthAsync("b")];
            Assert.True(active == births.MaxBy(static birth => birth?.Epoch)?.Controller, $"{_log}");
            await second.DisposeAsync();
            await PassAsync(20);
            Assert.Equal(isAnswering ? "demo" : null, (await StatusAsync("a"))?.Job);
        }
    }

    // The standby b takes over from a, and gets a job that a does not know.
    private async Task<TaskGroup> SucceedAsync()
    {
        await using var first = Controller("a", isStandby: false);
        await PassAsync(5);
        var second = Controller("b", isStandby: true);
        await PassAsync(10);
        await first.DisposeAsync();
        await PassAsync(20);
        await SubmitAsync();
        return second;
    }

    private async Task WithBrokerAsync(Func<Task> play)
    {
        await using var broker = await EmbeddedBroker.StartAsync(new());
        await using var line = new TcpProxy(() => broker.Uri.Port) { HidesKeepAlive = true };
        _port = line.Port;
        await play();
    }

    private MqttOptions Mqtt() => new() { Broker = new($"mqtt://127.0.0.1:{_port}") };

    private Task PassAsync(int seconds) => Task.Delay(TimeSpan.FromSeconds(seconds), _clock, Stop);

    private Task<MqttSession> VisitAsync(string name, CancellationToken token) =>
        OperatorSession.VisitAsync(Mqtt(), name, Eventually.Limit, _clock, loggers: null, token);

    private async Task SubmitAsync()
    {
        await using var person = await VisitAsync("person", Stop);
        var topic = BulletinTopic.OfJob(new("demo"), person.Agent, BulletinKind.Desired);
        await person.Bulletin.PostAsync(topic, s_submission, Stop);
        await PassAsync(5);
        await person.Bulletin.ClearAsync(topic, Stop);
    }

    private async Task<JobStatus?> StatusAsync(string controller) =>
        FleetJson.Read(await ReadAsync(BulletinTopic.OfJob(new("demo"), new(controller), BulletinKind.State)), FleetJson.Default.JobStatus);

    private async Task<ControllerBirth?> BirthAsync(string controller) =>
        FleetJson.Read(await ReadAsync(BulletinTopic.OfFleet(new(controller), BulletinKind.Birth)), FleetJson.Default.ControllerBirth);

    private async Task<byte[]> ReadAsync(BulletinTopic topic)
    {
        await using var person = await VisitAsync("person", Stop);
        return (await person.Bulletin.ReadAsync(topic, TimeSpan.FromSeconds(5), Stop))?.Json.ToArray() ?? [];
    }

    private string LastNewsOf(string gateway) => File.ReadLines(_folder[$"{gateway}.log"]).Last()["12:00:00".Length..].Trim();

    private BackgroundLoop Gateway(string name) =>
        new(async token =>
        {
            await using var output = new StreamWriter(_folder[$"{name}.log"]) { AutoFlush = true };
            await using var session = new OperatorSession(await VisitAsync(name, token), new("controller"), Eventually.Limit)
            {
                Time = _clock,
            };
            var screen = new WatchScreen(new() { Output = output, Error = _log }, _clock);
            var keeper = new ControllerKeeper(new(_folder[name]), Mqtt(), screen, _clock);
            await keeper.RunAsync(session, JobFolders.In(_folder[name, "state"], NullLogger.Instance), token);
        });

    // A group can be disposed twice.
    private TaskGroup Controller(string name, bool isStandby, bool takeOver = false)
    {
        var run = new TaskGroup(error => _log.WriteLine(error));
        run.AddOnPool(async token =>
        {
            using var loggers = Loggers.ToError(_log);
            var options = new ControllerOptions
            {
                Name = name,
                IsStandby = isStandby,
                TakeOver = takeOver,
                State = _folder[name],
            };
            await new ControllerService(Mqtt(), options, loggers, _clock).RunAsync(
                static (_, _) => Task.FromResult<IAsyncDisposable?>(null),
                _log.WriteLineAsync,
                token
            );
        });
        return run;
    }
}
