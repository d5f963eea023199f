using FlameEdge.State;
using FlameEdge.Telemetry;
using FlameEdge.Telemetry.Collecting;

namespace FlameEdge.Tests.Live.Answers;

/// <summary>Rows that people labelled outlive the agent, and models are judged by rows that they never learned.</summary>
public sealed class PeoplesRowsTests
{
    private static readonly DateTimeOffset s_start = new(2026, 3, 2, 0, 0, 0, TimeSpan.Zero);
    private static readonly RowForm s_form = new(["x mean", "x std"], "20");
    private readonly MemoryStateStore _state = new();
    private readonly List<string> _log = [];

    [Fact]
    public async Task Every_fifth_answer_of_a_class_is_held_aside_with_all_its_rows()
    {
        for (var hour = 0; hour < 10; hour++)
        {
            await PutAsync("bearing", hour, 3);
            await PutAsync("healthy", hour, 1, "press-2");
        }

        Assert.Equal([4, 4, 4, 9, 9, 9], Hours(await Rows().HeldAsideAsync(CancellationToken.None), "bearing"));
        Assert.Equal([4, 9], Hours(await Rows().HeldAsideAsync(CancellationToken.None), "healthy"));
        Assert.Equal(
            Enumerable.Range(0, 10).Except([4, 9]),
            Hours(await Rows().LearnedAsync(CancellationToken.None), "bearing").Distinct()
        );
    }

    [Fact]
    public async Task What_was_learned_never_judges()
    {
        for (var hour = 0; hour < 4; hour++)
        {
            await PutAsync("bearing", hour, 3);
        }

        // The fifth one, but for a time that was answered before.
        await PutAsync("bearing", 0, 5);

        Assert.Empty(await Rows().HeldAsideAsync(CancellationToken.None));
        Assert.Equal(3 * 3 + 5, (await Rows().LearnedAsync(CancellationToken.None)).Count);
    }

    [Fact]
    public async Task A_class_keeps_200_rows_with_some_of_each_answer()
    {
        await PutAsync("healthy", 50, 1);
        await PutAsync("bearing", 0, 1000);
        await PutAsync("bearing", 20, 30);
        await PutAsync("bearing", 21, 500);

        var rows = await Rows().LearnedAsync(CancellationToken.None);

        Assert.Equal(
            [(0, 85), (20, 30), (21, 85)],
            Hours(rows, "bearing").CountBy(static hour => hour).Select(static count => (count.Key, count.Value))
        );
        Assert.Single(Hours(rows, "healthy"));
    }

    [Fact]
    public async Task Rows_are_read_by_the_names_of_their_values()
    {
        await PutAsync("bearing", 7, 1);

        Assert.Equal<float[]>(
            [float.NaN, 7],
            Assert.Single(await Rows(new(["y mean", "x mean"], "20")).LearnedAsync(CancellationToken.None)).Values
        );
        Assert.Empty(await Rows(new(["y mean"], "20")).LearnedAsync(CancellationToken.None));
        Assert.Empty(await Rows(s_form with { Sampling = "1000" }).LearnedAsync(CancellationToken.None));

        // Other settings for a while cost nothing.
        await Rows(new(["y mean"], "20"))
            .PutAsync(new("press-1", s_start, s_start, []) { Class = "healthy" }, [new(s_start, [3], false)], CancellationToken.None);
        Assert.Equal<float[]>([7, 0.1f], Assert.Single(await Rows().LearnedAsync(CancellationToken.None)).Values);
    }

    [Theory]
    [InlineData("xyz", 8192, "ok")]
    [InlineData("xyz", 8192, "worn")]
    [InlineData("xyzabcdefg", 1024, "ok")]
    [InlineData("xyz", 16, "worn")]
    public async Task Answers_under_another_setting_cost_no_rows_of_the_first(string fields, int samples, string name)
    {
        await PutRawAsync(Raw("xyz", 1024), "worn", hour: 0, count: 200);

        await PutRawAsync(Raw(fields, samples), name, hour: 1, count: 10);

        Assert.Equal(200, Hours(await Rows(Raw("xyz", 1024)).LearnedAsync(CancellationToken.None), "worn").Count(static hour => hour == 0));
        Assert.Empty(_log);
    }

    [Fact]
    public async Task The_classes_of_a_setting_share_4_MB_and_the_log_counts_what_is_left()
    {
        // Four of these rows take 1 MB.
        await PutRawAsync(Raw("x", 65536), "worn", hour: 0, count: 12);
        await PutRawAsync(Raw("x", 65536), "ok", hour: 1, count: 1);

        Assert.Equal(8, Hours(await Rows(Raw("x", 65536)).LearnedAsync(CancellationToken.None), "worn").Count());
        Assert.Contains("keeps 8 of the 12 labelled rows", Assert.Single(_log), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Above_10_MB_the_earlier_setting_with_the_fewest_rows_goes()
    {
        await PutRawAsync(Raw("x", 65536), "worn", hour: 0, count: 16);
        await PutRawAsync(Raw("y", 65536), "worn", hour: 1, count: 14);
        await PutRawAsync(Raw("z", 65536), "worn", hour: 2, count: 12);

        Assert.Equal([16, 12], (await Rows().OfDeviceAsync("press-1", CancellationToken.None)).Select(static one => one.Times.Length));
        Assert.Contains("deletes 14 labelled rows", Assert.Single(_log), StringComparison.Ordinal);
    }

    private static RowForm Raw(string fields, int samples) =>
        new([.. fields.Select(char.ToString)], RowForm.SamplingOf(null, samples)) { Samples = samples };

    private Task<int> PutRawAsync(RowForm form, string name, int hour, int count)
    {
        var from = s_start.AddHours(hour);
        float[] samples = [.. Enumerable.Repeat((float)hour, form.Length)];
        return Rows(form)
            .PutAsync(
                new("press-1", from, from.AddSeconds(count), []) { Class = name },
                [.. Enumerable.Range(0, count).Select(at => new HistoryRow(from.AddSeconds(at), [], false) { Samples = samples })],
                CancellationToken.None
            );
    }

    private static IEnumerable<int> Hours(IEnumerable<LabelledRow> rows, string name) =>
        rows.Where(row => row.Class == name).Select(static row => (int)row.Values[0]);

    private AnswerRows Rows(RowForm? form = null) => new(_state, "presses", form ?? s_form) { Warn = _log.Add };

    // The first value is the hour.
    private Task PutAsync(string name, int hour, int count, string device = "press-1")
    {
        var from = s_start.AddHours(hour);
        return Rows()
            .PutAsync(
                new(device, from, from.AddSeconds(count), []) { Class = name },
                [.. Enumerable.Range(0, count).Select(second => new HistoryRow(from.AddSeconds(second), [hour, 0.1f], false))],
                CancellationToken.None
            );
    }
}
