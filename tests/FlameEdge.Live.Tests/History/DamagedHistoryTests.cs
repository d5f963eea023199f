using System.Text;
using FlameEdge.Live.History;
using FlameEdge.State;
using FlameEdge.Telemetry;

namespace FlameEdge.Tests.Live.History;

/// <summary>A damaged document costs only its own part of the history.</summary>
public sealed class DamagedHistoryTests
{
    private const string Form = "0123456789abcdef";
    private static readonly DateTimeOffset s_start = new(2026, 3, 2, 0, 0, 0, TimeSpan.Zero);

    private static readonly List<HistoryRow> s_rows =
    [
        .. from minute in Enumerable.Range(0, 3)
        select new HistoryRow(s_start.AddMinutes(minute), [minute], IsUnusual: false)
        {
            Mode = $"step {minute}",
            Spread = new([minute - 1], [minute], [minute + 1], Count: 2),
        },
    ];

    [Fact]
    public void A_part_that_is_cut_anywhere_keeps_its_whole_rows()
    {
        var part = HistoryPart.Write(Form, HistoryPart.NumberOf(s_start), s_rows, valueCount: 1);

        var kept = Enumerable
            .Range(0, part.Length + 1)
            .Select(length => HistoryPart.Read(part[..length])?.RowsOf(1, withSpread: true) ?? []);

        Assert.Equal(
            ["", "0", "0 1", "0 1 2"],
            kept.Select(static rows => string.Join(' ', rows.Select(static row => row.Values[0]))).Distinct()
        );
    }

    [Fact]
    public void A_day_without_its_hours_or_with_one_twice_counts_as_missing()
    {
        var hour = HourFigures.Of(s_rows, [], present: 1).Single();
        var day = HoursOfDay.Write(Form, [hour]);

        Assert.NotNull(HoursOfDay.Read(day));
        Assert.All(Enumerable.Range(0, PackedHead.Bytes + 2), length => Assert.Null(HoursOfDay.Read(day[..length])));
        Assert.Null(HoursOfDay.Read(HoursOfDay.Write(Form, [hour, hour])));
    }

    [Theory]
    [InlineData("null")]
    [InlineData("""{"texts":["open"],"values":[0]}""")]
    [InlineData("""{"texts":["open"],"seconds":[0],"values":[1]}""")]
    public async Task Damaged_changes_give_way_to_new_ones(string door)
    {
        var token = TestContext.Current.CancellationToken;
        var state = new MemoryStateStore();
        var number = ChangeHistory.DayOf(s_start);
        var json = Encoding.UTF8.GetBytes($$"""{"number":{{number}},"states":{"door":{{door}} } }""");
        await state.CommitAsync([new(ChangeHistory.Collection, $"plant.a.{number % 8}", json)], token);
        var changes = new ChangeHistory(state, "plant");

        await changes.AddAsync([("a", new(s_start, "door", "shut"))], s_start, token);

        Assert.Equal("shut", Assert.Single(await changes.ReadAsync("a", s_start, s_start.AddHours(1), token)).Text);
    }
}
