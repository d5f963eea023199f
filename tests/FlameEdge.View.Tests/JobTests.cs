using System.Net;
using System.Net.Http.Json;
using System.Text.Json;
using FlameEdge.Channels;
using FlameEdge.Control.Fleet;
using FlameEdge.Control.Jobs;
using static FlameEdge.View.Tests.OpenPage;

namespace FlameEdge.View.Tests;

/// <summary>What the server sends of jobs, and what it takes.</summary>
[Trait("group", "broker")]
public class JobTests
{
    [Fact]
    public async Task A_page_gets_all_jobs_then_the_changed_and_the_deleted_one()
    {
        await using var page = await OpenAsync();
        await using var controller = await Mqtt.MqttSession.ConnectAsync(new() { Broker = page.Broker.Uri }, new("controller"));
        await PostAsync(controller, Job("first", JobPhase.Running));
        await PostAsync(controller, Job("second", JobPhase.Failed) with { Reason = "no agent has its data" });

        await using var events = await EventReader.OpenAsync(page.Browser, "/api/jobs");
        Assert.Equal(
            "no agent has its data",
            (await events.RowAsync(static row => NameOf(row) == "second")).GetProperty("reason").GetString()
        );
        await PostAsync(controller, Job("first", JobPhase.Running) with { Round = 7, Accuracy = 0.5 });
        Assert.Equal(
            0.5,
            (await events.RowAsync(static row => NameOf(row) == "first" && row.GetProperty("round").GetInt32() == 7))
                .GetProperty("accuracy")
                .GetDouble()
        );
        await controller.Bulletin.ClearAsync(BulletinTopic.OfJob(new("first"), new("controller"), BulletinKind.State), Token);
        Assert.Equal("first", NameOf(await events.RowAsync(static row => row.GetProperty("state").GetString() == "gone")));
    }

    [Fact]
    public async Task A_job_page_gets_rounds_with_who_was_not_counted()
    {
        await using var page = await OpenAsync();
        await using var controller = await Mqtt.MqttSession.ConnectAsync(new() { Broker = page.Broker.Uri }, new("controller"));
        await PostAsync(controller, Job("first", JobPhase.Running));
        await page.Line.Bulletin.PostAsync(
            BulletinTopic.OfJob(new("first"), page.Line.Agent, BulletinKind.Round),
            (
                """{"round":3,"rounds":9,"outcome":"completed","accuracy":0.75,"seconds":2,"bytesUp":10"""u8
                + ""","bytesDown":10,"counted":1,"workers":2,"notCounted":[{"worker":"trainer_1","verdict":"late"}]}"""u8
            ).ToArray(),
            Token
        );

        await using var events = await EventReader.OpenAsync(page.Browser, "/api/job?name=first");
        var (kind, data) = await events.NextAsync();
        while (kind != "changes" || data.GetProperty("rounds").GetArrayLength() == 0)
        {
            (kind, data) = await events.NextAsync();
        }

        var round = Assert.Single(data.GetProperty("rounds").EnumerateArray());
        Assert.Equal(
            (3, 0.75, "late"),
            (
                round.GetProperty("round").GetInt32(),
                round.GetProperty("accuracy").GetDouble(),
                round.GetProperty("others")[0].GetProperty("verdict").GetString()
            )
        );
    }

    [Theory]
    [InlineData("/api/job/control", """{"name":"first","command":"explode"}""", "Reload the page")]
    [InlineData("/api/job/control", """{"name":"No Name","command":"stop"}""", "cannot be the name of a job")]
    [InlineData("/api/job/submit", """{"file":"mine.yaml","text":" "}""", "The file is empty")]
    [InlineData("/api/job/submit", """{"file":"mine.yaml","text":"job: x\nroles: 3"}""", "mine.yaml:2:1")]
    public async Task What_cannot_be_done_is_refused_in_words(string path, string body, string words)
    {
        await using var page = await OpenAsync();
        await using (var events = await EventReader.OpenAsync(page.Browser))
        {
            while (await events.NextAsync() is not ("status", var status) || !status.GetProperty("connected").GetBoolean())
            {
                // The broker comes first.
            }
        }

        using var request = Press(page.Origin, path, JsonElement.Parse(body));
        using var reply = await page.Browser.SendAsync(request, Token);

        Assert.Equal(HttpStatusCode.BadRequest, reply.StatusCode);
        Assert.Contains(
            words,
            (await reply.Content.ReadFromJsonAsync<JsonElement>(Token)).GetProperty("error").GetString(),
            StringComparison.Ordinal
        );
    }

    [Fact]
    public async Task Only_a_job_file_may_be_long()
    {
        await using var page = await OpenAsync();
        var text = new string(' ', ViewServer.LongestBody + 1);

        using var control = Press(page.Origin, "/api/job/control", new { });
        OfferBody(control, new { name = text, command = "stop" });
        using var submission = Press(page.Origin, "/api/job/submit", new { file = "mine.yaml", text });
        using var refused = await page.Browser.SendAsync(control, Token);
        using var read = await page.Browser.SendAsync(submission, Token);

        Assert.Contains("Reload", await refused.Content.ReadAsStringAsync(Token), StringComparison.Ordinal);
        Assert.Contains("empty", await read.Content.ReadAsStringAsync(Token), StringComparison.Ordinal);
    }

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    private static JobStatus Job(string name, JobPhase phase) =>
        new()
        {
            Job = name,
            Generation = "0123456789ab",
            State = phase,
            Rounds = 9,
            Controller = "controller",
            Epoch = 1,
        };

    private static Task PostAsync(Mqtt.MqttSession controller, JobStatus job) =>
        controller.Bulletin.PostAsync(
            BulletinTopic.OfJob(new(job.Job), new("controller"), BulletinKind.State),
            FleetJson.Write(job, FleetJson.Default.JobStatus),
            Token
        );

    private static string? NameOf(JsonElement row) => row.GetProperty("name").GetString();
}
