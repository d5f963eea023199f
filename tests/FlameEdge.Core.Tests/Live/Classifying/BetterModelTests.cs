using System.Text.Json;
using FlameEdge.Channels;
using FlameEdge.Control.Content;
using FlameEdge.Live;

namespace FlameEdge.Tests.Live.Classifying;

/// <summary>The trial of a model that finds a fault above 8, beside one that finds it above 5. A motor sends every 10 s.</summary>
public sealed class BetterModelTests
{
    private const string Motor = "motor";
    private static readonly byte[] s_old = LimitModel.File(5, "ok", "inner");
    private static readonly byte[] s_new = LimitModel.File(8, "ok", "inner");
    private static readonly TimeSpan s_step = TimeSpan.FromSeconds(10);
    private readonly PlayedRun _run = new(
        new()
        {
            Dataset = "motors",
            SilentAfter = "never",
            Model = "motors",
        },
        new()
        {
            Name = "motors",
            Fields = ["x"],
            Features = ["mean"],
            DeviceLevel = 1,
            Classes = ["ok", "inner"],
        },
        open: LimitModel.Open
    );

    private bool HasAlarm => _run.Board.Retained.ContainsKey((Motor, LiveKind.Alarm));

    [Fact]
    public async Task False_windows_without_an_alarm_are_no_reason_to_refuse_it()
    {
        await OfferAsync(s_old);
        await PlayAsync(30, 3, 6, 3);

        Assert.False(HasAlarm);
        Assert.Null(await TryAsync(s_new));
    }

    [Fact]
    public async Task Stray_windows_during_a_marked_time_are_no_reason_either()
    {
        await OfferAsync(s_old);
        var from = _run.Time.GetUtcNow();
        await PlayAsync(30, 3, 6, 3);
        await AnswerAsync(from, "unusual");

        Assert.Null(await TryAsync(s_new));
    }

    [Theory]
    [InlineData(null, "windows of 'inner', which had an alarm")]
    [InlineData("usual", null)]
    [InlineData("ok", null)]
    [InlineData("inner", "it recognises 0 of")]
    public async Task An_alarm_counts_against_it_unless_people_have_called_it_false(string? answer, string? why)
    {
        await OfferAsync(s_old);
        var from = _run.Time.GetUtcNow();
        await PlayAsync(10, 6);
        Assert.True(HasAlarm);
        await (answer is null ? Task.CompletedTask : AnswerAsync(from, answer));
        await PlayAsync(10, 3);

        var refused = await TryAsync(s_new);

        Assert.Equal(why is null, refused is null);
        Assert.Contains(why ?? string.Empty, refused ?? string.Empty, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(6, true)]
    [InlineData(9, false)]
    public async Task A_labelled_fault_must_be_found_although_it_had_no_alarm(float fault, bool isRefused)
    {
        var from = _run.Time.GetUtcNow();
        await PlayAsync(2, fault);
        await AnswerAsync(from, "inner");
        await PlayAsync(1, 3);
        await OfferAsync(s_old);
        await PlayAsync(30, 3, 6, 3);

        Assert.Equal(isRefused, await TryAsync(s_new) is not null);
    }

    [Fact]
    public async Task A_model_that_finds_the_fault_in_usual_windows_is_refused()
    {
        await OfferAsync(s_old);
        await PlayAsync(10, 3);

        Assert.EndsWith("windows of 'ok'", await TryAsync(LimitModel.File(2, "ok", "inner")), StringComparison.Ordinal);
    }

    // Returns why the model was refused, or null if it is in use.
    private async Task<string?> TryAsync(byte[] model)
    {
        await OfferAsync(model);
        await _run.PlayAsync(TimeSpan.FromHours(25), TimeSpan.FromHours(25));
        var told = JsonSerializer.Deserialize(_run.Board.Retained[(string.Empty, LiveKind.Model)], LiveJson.Default.LiveModel)!;
        Assert.Equal(told.Refused is null, told.Model == $"motors@{ContentExchange.HashOf(model)[..8]}");
        return told.Refused;
    }

    private async Task OfferAsync(byte[] model)
    {
        _run.Models.Offer(new Dictionary<string, string>(StringComparer.Ordinal) { ["motors"] = ContentExchange.HashOf(model) });
        await _run.Models.KeepAsync(model, CancellationToken.None);
        await _run.PlayAsync(s_step, s_step);
    }

    private async Task AnswerAsync(DateTimeOffset from, string answer)
    {
        Assert.Null(_run.Monitor.Requests.Answer(Motor, $$"""{"from":"{{from:O}}","class":"{{answer}}"}"""));
        await _run.PlayAsync(s_step, s_step);
        Assert.Empty(_run.Refused);
    }

    private Task PlayAsync(int minutes, params float[] values)
    {
        var turn = 0;
        return _run.PlayAsync(TimeSpan.FromMinutes(minutes), s_step, (Motor, () => [values[turn++ % values.Length]]));
    }
}
