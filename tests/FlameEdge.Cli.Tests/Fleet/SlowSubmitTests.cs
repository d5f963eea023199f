using System.Text.Json;
using FlameEdge.Channels;
using FlameEdge.Client.Jobs;
using FlameEdge.Control.Content;
using FlameEdge.Control.Jobs;
using FlameEdge.Diagnostics;
using FlameEdge.Mqtt;
using FlameEdge.Testing;
using FlameEdge.Testing.Channels;
using FlameEdge.Testing.Lines;
using FlameEdge.Topology;

namespace FlameEdge.Cli.Tests.Fleet;

/// <summary>Requests of an operator. The test plays the controller, which fetches files over 3 kB/s and never answers.</summary>
[Trait("group", "broker")]
[Collection(VirtualClock.Alone)]
public sealed class SlowSubmitTests
{
    private const int BytesPerSecond = 3000;
    private static readonly JobId s_job = new("slow");
    private static readonly AgentId s_desk = new("desk");
    private static readonly AgentId s_controller = new("controller");
    private readonly VirtualClock _clock = new();
    private int _requests;

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    [Fact]
    public async Task The_file_arrives_without_a_second_copy_of_a_long_text_and_a_timeout_names_the_upload()
    {
        var file = new byte[122_000];
        var hash = ContentExchange.HashOf(file);
        await using var broker = await EmbeddedBroker.StartAsync(new());
        await using var line = new LineProxy(() => broker.Uri.Port) { Time = _clock };
        await using var controller = await VisitAsync(broker.Uri.Port, s_controller);
        await using var backend = new MqttChannelBackend(controller);
        var channel = await backend.OpenAsync(ContentEndpoint.OfController(s_job, s_controller, [s_desk], 1), Token);
        await using var content = new ContentExchange(channel, _clock, static (_, _) => default);
        await _clock.RunAsync(content.JoinAsync(Token));
        await using var desk = new OperatorSession(await VisitAsync(line.Port, s_desk), s_controller, TimeSpan.FromSeconds(10))
        {
            Time = _clock,
        };
        using var done = CancellationTokenSource.CreateLinkedTokenSource(Token);
        var counting = CountRequestsAsync(controller, done.Token);
        line.BytesPerSecond = BytesPerSecond;
        var parcel = new JobParcel(
            s_job,
            JsonElement.Parse($$"""{ "title": "{{new string('x', 12_000)}}" }"""),
            new Dictionary<string, string>(StringComparer.Ordinal) { ["model.onnx"] = hash },
            new Dictionary<string, Func<byte[]>>(StringComparer.Ordinal) { [hash] = () => file }
        );

        var submitting = JobSubmission.SendAsync(desk, parcel, Token);
        await _clock.PassUntilAsync(() => Volatile.Read(ref _requests) > 0);
        var fetched = await _clock.RunAsync(content.FetchAsync(ContentEndpoint.WorkerOf(s_desk), hash, TimeSpan.FromMinutes(2), Token));
        var copies = Volatile.Read(ref _requests);
        var error = await Assert.ThrowsAsync<JobFailedException>(() => _clock.RunAsync(submitting));
        line.BytesPerSecond = null;
        await done.CancelAsync();
        await counting.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing | ConfigureAwaitOptions.ContinueOnCapturedContext);

        Assert.Equal(file, fetched);
        Assert.Equal(1, copies);
        Assert.Contains("began to fetch the job's files", error.Message, StringComparison.Ordinal);
        Assert.Contains("--timeout", error.Message, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(100, 16)]
    [InlineData(5000, 5)] // At 0, 2, 6, 14 and 30 s.
    public async Task Only_a_long_request_is_repeated_with_growing_pauses(int length, int copies)
    {
        await using var broker = await EmbeddedBroker.StartAsync(new());
        await using var controller = await VisitAsync(broker.Uri.Port, s_controller);
        await using var desk = new OperatorSession(await VisitAsync(broker.Uri.Port, s_desk), s_controller, TimeSpan.FromSeconds(31.5))
        {
            Time = _clock,
        };
        using var done = CancellationTokenSource.CreateLinkedTokenSource(Token);
        var counting = CountRequestsAsync(controller, done.Token);
        await _clock.RunAsync(Task.Delay(TimeSpan.FromSeconds(1), _clock, Token));
        var desired = new DesiredJob { State = "running", Text = JsonElement.Parse($"\"{new string('x', length)}\"") };

        await Assert.ThrowsAsync<JobFailedException>(() => _clock.RunAsync(desk.AskAsync(s_job, desired, Token)));
        await done.CancelAsync();
        await counting.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing | ConfigureAwaitOptions.ContinueOnCapturedContext);

        Assert.Equal(copies, _requests);
    }

    private async Task CountRequestsAsync(MqttSession controller, CancellationToken cancellationToken)
    {
        await foreach (var _ in controller.Bulletin.WatchAsync(BulletinTopic.OfJob(s_job, s_desk, BulletinKind.Desired), cancellationToken))
        {
            Interlocked.Increment(ref _requests);
        }
    }

    private Task<MqttSession> VisitAsync(int port, AgentId name) =>
        OperatorSession.VisitAsync(new() { Broker = new($"mqtt://127.0.0.1:{port}") }, name.Value, Eventually.Limit, _clock, null, Token);
}
