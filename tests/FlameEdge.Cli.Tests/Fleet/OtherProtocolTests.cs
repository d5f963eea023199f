using System.Text;
using FlameEdge.Agent;
using FlameEdge.Channels;
using FlameEdge.Client.Jobs;
using FlameEdge.Diagnostics;
using FlameEdge.Mqtt;

namespace FlameEdge.Cli.Tests.Fleet;

/// <summary>The tool and the client send no request to a controller with another protocol number.</summary>
[Trait("group", "broker")]
public sealed class OtherProtocolTests
{
    private static CancellationToken Token => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData("controller", "", "Upgrade the controller")]
    [InlineData("boss", ",\"protocol\":1000", "Upgrade this program")]
    public async Task Requests_are_refused_with_the_remedy_and_reading_goes_on(string name, string protocol, string remedy)
    {
        await using var broker = await EmbeddedBroker.StartAsync(new());
        var url = broker.Uri.OriginalString;
        await using var controller = await OperatorSession.VisitAsync(
            new() { Broker = broker.Uri },
            name,
            TimeSpan.FromMinutes(1),
            TimeProvider.System,
            loggers: null,
            Token
        );
        var birth = Encoding.UTF8.GetBytes($$"""{"controller":"{{name}}","epoch":3,"session":"a"{{protocol}}}""");
        await controller.Bulletin.PostAsync(BulletinTopic.OfFleet(new(name), BulletinKind.Birth), birth, Token);
        string[] options = name == "controller" ? ["--broker", url] : ["--broker", url, "--controller", name];

        var paused = await Outcome.OfAsync(["job", "pause", "demo", .. options]);
        var listed = await Outcome.OfAsync(["fleet", "list", .. options]);
        await using var client = new FlameEdgeClient(new FlameEdgeClientOptions { Mqtt = { Broker = broker.Uri }, Controller = name });
        var fetched = await Assert.ThrowsAsync<JobFailedException>(() => client.ReadRoundsAsync("demo", Token));

        Assert.Equal((ExitCode.JobFailed, ExitCode.Ok), (paused.Code, listed.Code));
        Assert.Contains(remedy, paused.Error, StringComparison.Ordinal);
        Assert.Contains(remedy, fetched.Message, StringComparison.Ordinal);
    }
}
