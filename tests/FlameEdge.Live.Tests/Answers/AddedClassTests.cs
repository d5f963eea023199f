using System.Security.Cryptography;
using System.Text;
using FlameEdge.Channels;
using FlameEdge.Live;
using FlameEdge.Live.Devices;
using FlameEdge.Live.HomeAssistant;
using FlameEdge.State;
using FlameEdge.Telemetry;
using FlameEdge.Testing;
using FlameEdge.Tests.Live.Classifying;
using Microsoft.Extensions.Time.Testing;
using static FlameEdge.Tests.Live.Answers.PlayedSaw;

namespace FlameEdge.Tests.Live.Answers;

/// <summary>People add classes to a dataset while it is watched.</summary>
public sealed class AddedClassTests
{
    [Fact]
    public async Task The_model_message_describes_the_dataset_while_its_job_does_not_exist()
    {
        var saw = await StartAsync();
        await saw.PlayAsync(20, Healthy);

        Assert.Equal(("saws", null, new LiveWindowLength { Samples = 4 }), (saw.Model.Model, saw.Model.Refused, saw.Model.Window));
        Assert.Equal(["vib_rms", "load"], saw.Model.Fields!);
        Assert.Equal(["mean"], saw.Model.Features!);
        Assert.Equal(["ok"], saw.Model.DatasetClasses!);
        Assert.Empty(saw.Run.Log);
    }

    [Fact]
    public void Settings_that_do_not_fit_the_model_message_are_left_out_as_a_whole()
    {
        string[] names = [.. Enumerable.Range(0, 64).Select(static number => $"{new string('ä', 90)}{number}")];

        var json = LivePost.Of(
            new LiveModel
            {
                Model = "saws",
                Fields = names,
                Features = ["mean"],
                Classes = names,
                Alarms = names,
            }
        );

        Assert.InRange(json.Length, 1, BulletinTopic.MaximumRetainedBytes);
        Assert.DoesNotContain("features", Encoding.UTF8.GetString(json), StringComparison.Ordinal);
    }

    [Fact]
    public async Task An_added_class_has_its_rows_and_can_be_answered_after_a_restart()
    {
        var saw = await StartAsync();
        await saw.PlayAsync(20, Worn);
        Assert.Contains("none of the classes ok", await saw.AnswerAsync("bearing"), StringComparison.Ordinal);

        Assert.Null(await saw.AnswerAsync("""{"from":"2026-03-02T00:00:00Z","class":" bearing ","add":true}"""));
        await saw.PlayAsync(2, Worn);
        Assert.Equal(["ok", "bearing"], saw.Model.DatasetClasses!);
        Assert.Equal(10, (await saw.RowsAsync())["bearing"].Count());

        await saw.Run.RestartAsync();
        await saw.PlayAsync(2, Worn);
        Assert.Null(await saw.AnswerAsync("bearing"));
        Assert.Null(await saw.AnswerAsync("""{"class":"Bearing","add":true}"""));
        Assert.Equal(["ok", "bearing"], saw.Model.DatasetClasses!);
    }

    [Theory]
    [InlineData("""{"class":"","add":true}""", "cannot be a class")]
    [InlineData("""{"class":"Usual","add":true}""", "cannot be a class")]
    [InlineData("""{"class":"{belt","add":true}""", "cannot be a class")]
    [InlineData("""{"class":"be\tlt","add":true}""", "cannot be a class")]
    [InlineData("""{"class":"be\u200blt","add":true}""", "cannot be a class")]
    [InlineData("""{"class":"a belt that slips whenever the saw is cold","add":true}""", "1 to 40 characters")]
    [InlineData("""{"class":"belt","add":false}""", "none of the classes")]
    [InlineData("""{"class":"belt","add":true,"id":"w7"}""", "no question")]
    [InlineData("""{"class":"belt","add":true,"from":"2026-03-01T10:00:00Z","to":"2026-03-01T11:00:00Z"}""", "nothing is known")]
    public async Task A_refused_answer_adds_no_class(string answer, string why)
    {
        var saw = await StartAsync();
        await saw.PlayAsync(4, Healthy);

        Assert.Contains(why, await saw.AnswerAsync(answer), StringComparison.Ordinal);

        Assert.Equal(["ok"], saw.Run.Monitor.Terms.AllClasses);
    }

    [Fact]
    public async Task A_dataset_without_classes_needs_its_healthy_one_first()
    {
        var saw = await StartAsync([]);
        await saw.PlayAsync(4, Healthy);

        Assert.Contains("healthy one first", await saw.AnswerAsync("""{"class":"belt","add":true}"""), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Eight_classes_can_be_added_also_at_once_and_settings_that_name_one_make_room()
    {
        var saw = await StartAsync();
        await saw.PlayAsync(4, Healthy);
        for (var number = 1; number <= 8; number++)
        {
            Assert.Null(saw.Run.Monitor.Requests.Answer(Level, $$"""{"class":"fault {{number}}","add":true}"""));
        }

        Assert.Contains("8 added classes", await saw.AnswerAsync("""{"class":"belt","add":true}"""), StringComparison.Ordinal);

        saw.Run.Dataset.Classes = ["ok", "fault 3"];
        await saw.Run.RestartAsync();
        await saw.PlayAsync(2, Healthy);
        Assert.Null(await saw.AnswerAsync("""{"class":"belt","add":true}"""));
        Assert.Equal(
            ["ok", "fault 3", "fault 1", "fault 2", "fault 4", "fault 5", "fault 6", "fault 7", "fault 8", "belt"],
            saw.Run.Monitor.Terms.AllClasses
        );
    }

    [Theory]
    [InlineData("ok", "ok", true)]
    [InlineData("ok", "healthy", false)]
    [InlineData("ok belt", "ok", false)]
    public async Task A_dataset_with_one_class_takes_the_faults_of_its_model(string classes, string firstOfModel, bool hasAlarm)
    {
        var saw = await StartAsync([.. classes.Split(' ')]);
        await OfferAsync(saw, LimitModel.File(3, firstOfModel, "bearing"));

        await saw.PlayAsync(60, Worn);

        Assert.Equal(hasAlarm ? "class" : null, saw.Alarm?.Kind);
    }

    [Theory]
    [InlineData("ok", "belt ok bearing", "belt bearing")]
    [InlineData("", "belt OK bearing", "belt bearing")]
    [InlineData("", "no-failure bearing", "bearing")]
    public async Task The_faults_of_a_model_from_files_raise_alarms_that_survive_a_restart(string classes, string ofModel, string faults)
    {
        var saw = await StartAsync([.. classes.Split(' ', StringSplitOptions.RemoveEmptyEntries)]);
        await OfferAsync(saw, LimitModel.File(3, ofModel.Split(' ')));

        await saw.PlayAsync(60, Worn);
        var id = saw.Alarm?.Id;
        await saw.Run.RestartAsync();
        await OfferAsync(saw, LimitModel.File(3, ofModel.Split(' ')));
        await saw.PlayAsync(120, Worn);

        Assert.Equal(("class", id), (saw.Alarm?.Kind, saw.Alarm?.Id));
        Assert.Equal(faults.Split(' '), saw.Model.Alarms!);
        Assert.DoesNotContain(saw.Run.Log, static line => line.Contains("raises no alarm", StringComparison.Ordinal));
    }

    [Theory]
    [InlineData("", "idle running")]
    [InlineData("", "false true")]
    [InlineData("ok belt", "ok bearing")]
    public async Task The_log_names_the_classes_of_a_model_that_raise_no_alarm(string classes, string ofModel)
    {
        var saw = await StartAsync([.. classes.Split(' ', StringSplitOptions.RemoveEmptyEntries)]);
        await OfferAsync(saw, LimitModel.File(3, ofModel.Split(' ')));

        await saw.PlayAsync(60, Worn);

        Assert.Null(saw.Alarm);
        Assert.Matches($"raises no alarm for .*{ofModel.Split(' ')[1]}.*after the healthy class", string.Join('\n', saw.Run.Log));
    }

    [Fact]
    public async Task An_alarm_for_a_mode_ends_when_the_dataset_lists_no_classes_any_more()
    {
        var saw = await StartAsync(["idle", "running"]);
        await OfferAsync(saw, LimitModel.File(3, "idle", "running"));
        await saw.PlayAsync(60, Worn);
        Assert.Equal("class", saw.Alarm?.Kind);

        saw.Run.Dataset.Classes.Clear();
        await saw.Run.RestartAsync();
        await OfferAsync(saw, LimitModel.File(3, "idle", "running"));
        await saw.PlayAsync(120, Worn);

        Assert.Null(saw.Alarm);
        Assert.Equal(("running", "removed"), (saw.State.Class, saw.State.Ended?.Reason));
    }

    [Fact]
    public async Task An_alarm_lists_a_class_that_is_added_while_it_lasts()
    {
        var saw = await StartAsync();
        await OfferAsync(saw, LimitModel.File(3, "ok", "bearing"));
        await saw.PlayAsync(60, Worn);
        var id = saw.Alarm?.Id;

        Assert.Null(await saw.AnswerAsync($$"""{"id":"{{id}}","class":"belt","add":true}"""));

        Assert.Equal(id, saw.Alarm?.Id);
        Assert.Equal(["ok", "bearing", "belt"], saw.Alarm!.Classes!);
        Assert.Equal(["bearing"], saw.Model.Alarms!);
    }

    [Fact]
    public async Task Home_Assistant_offers_an_added_class()
    {
        var added = await AddedClasses.LoadAsync(new MemoryStateStore(), "saws", TestContext.Current.CancellationToken);
        var terms = MonitorRules.Of(
            new() { Dataset = "saws" },
            new()
            {
                Name = "saws",
                Fields = ["x"],
                Classes = ["ok"],
            }
        ) with
        {
            Added = added,
        };
        var monitor = new DatasetMonitor(terms, new FakeTimeProvider(), new DeviceAnnouncement(new TestBoard(), new("gw-1"), terms).Of);
        monitor.NoteMessage(string.Empty, FieldSigns.All);
        monitor.Turns.TakeDue();

        Assert.Null(await added.AddAsync("belt", terms.Classes, TestContext.Current.CancellationToken));

        var announced = Assert.Single(monitor.Turns.TakeDue().Posts, static post => post.Kind == LiveKind.Discovery);
        Assert.Contains("""["usual","ok","belt","unusual"]""", Encoding.UTF8.GetString(announced.Payload!), StringComparison.Ordinal);
    }

    private static Task OfferAsync(PlayedSaw saw, byte[] file)
    {
        var hash = Convert.ToHexStringLower(SHA256.HashData(file));
        saw.Run.Models.Offer(new Dictionary<string, string>(StringComparer.Ordinal) { ["saws"] = hash });
        return saw.Run.Models.KeepAsync(file, CancellationToken.None);
    }
}
