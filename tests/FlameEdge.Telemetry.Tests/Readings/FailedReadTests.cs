namespace FlameEdge.Tests.Telemetry.Readings;

/// <summary>A full-scale number far outside a field's range is a missing value, and so is a known code that comes alone.</summary>
public sealed class FailedReadTests
{
    private const string Probes = "'filter':'s','fields':['v','w'],'window':{'samples':1},'features':['mean']";

    [Theory]
    [InlineData(65535)]
    [InlineData(6553.5)]
    [InlineData(655.35)]
    [InlineData(3276.7f)]
    [InlineData(-32768)]
    [InlineData(-3276.8)]
    [InlineData(2147483647)]
    [InlineData(429496729.5)]
    [InlineData(-9999)]
    public void It_is_missing_and_counted_also_as_the_first_reading(double number)
    {
        var played = Play(Probes, number, 55, 56, number, number, 54);

        Assert.Equal([float.NaN, 55, 56, float.NaN, float.NaN, 54], played.Firsts);
        Assert.Equal("failed read 3", played.Dropped);
        Assert.Equal(new(Valued: 2, Missing: 1), played.Heard[3].Signs);
        Assert.Single(played.Log, static line => line.Contains("failed read", StringComparison.Ordinal));
    }

    [Theory]
    [InlineData(new double[] { 50, 51, 120, 400, 3276.7, 3276.7 })]
    [InlineData(new double[] { 30000, 31000, 32767, 31000, 32767, 30000 })]
    [InlineData(new double[] { 0, 0, 65535, 65535, 0, 65535 })]
    [InlineData(new double[] { 55, 56, 6553.4, 55, 7000, 55 })]
    public void An_overload_a_number_in_range_a_switch_and_other_gross_numbers_stay(double[] numbers) =>
        Assert.Equal(numbers.Select(static number => (float)number), Play(Probes, numbers).Firsts);

    [Theory]
    [InlineData(60, -127)]
    [InlineData(80, -127)]
    [InlineData(20, 85)]
    [InlineData(-20, 999.9)]
    [InlineData(-20, 999.9f)]
    public void A_known_code_that_came_alone_twice_is_missing_from_then_on(double usual, double code)
    {
        double[] start = [usual, usual + 0.25, code, usual, code, usual];

        var played = Play(Probes, [.. start, code, usual, code, usual]);

        Assert.Equal([.. start.Select(static number => (float)number), float.NaN, (float)usual, float.NaN, (float)usual], played.Firsts);
        Assert.Equal("failed read 2", played.Dropped);
    }

    [Theory]
    [InlineData(500)]
    [InlineData(1000)]
    [InlineData(1023)]
    [InlineData(-250)]
    public void Real_peaks_of_one_height_count_every_time(double peak)
    {
        double[] numbers = [2, 2.25, peak, 2, peak, 2, peak, 2, peak, 2];

        Assert.Equal(numbers.Select(static number => (float)number), Play(Probes, numbers).Firsts);
    }

    [Fact]
    public void A_code_that_lasts_counts_from_its_second_reading_and_is_no_code_afterwards() =>
        Assert.Equal([float.NaN, 850, 850, 60, 850, 60], Play(Probes, 60, 61, 850, 60, 850, 60, 850, 850, 850, 60, 850, 60).Firsts.Skip(6));

    [Theory]
    [InlineData(new double[] { 60, 61, 850, 850, 60, 850, 850, 60, 850, 850, 60 })]
    [InlineData(new double[] { 60, 61, 850, 60, 851, 60, 852, 60, 853, 60 })]
    [InlineData(new double[] { 60, 61, 850, 700, 60, 850, 700, 60, 850, 700 })]
    [InlineData(new double[] { 1, 2, 1, 9, 1, 9, 1, 9, 1, 9 })]
    [InlineData(new double[] { 600, 601, 0, 600, 0, 600, 0, 600, 0 })]
    [InlineData(new double[] { 0, 0, 850, 0, 850, 0, 850, 0, 850 })]
    public void Saturation_unequal_peaks_a_fading_peak_a_count_a_stop_and_a_switch_are_no_codes(double[] numbers) =>
        Assert.Equal(numbers.Select(static number => (float)number), Play(Probes, numbers).Firsts);

    [Fact]
    public void A_spike_does_not_widen_the_range() =>
        Assert.Equal([55, 56, 1e6f, 55, float.NaN], Play(Probes, 55, 56, 1e6, 55, 65535).Firsts);

    [Fact]
    public void A_counter_may_reach_full_scale() =>
        Assert.Equal([float.NaN, 3600 * 65534f], Play($"{Probes},'counters':['v']", 1, 65535).Firsts);

    [Fact]
    public void A_sampled_signal_may_clip()
    {
        var played = new PlayedIntake("'filter':'s','fields':['v'],'window':{'samples':4},'features':['mean']");

        played.Send("s", "{'v':[1,0,32767,0]}");

        Assert.Equal([8192], played.Firsts);
    }

    [Fact]
    public void A_field_with_its_own_topic_has_failed_reads_too()
    {
        var played = new PlayedIntake("'fields':['v'],'topics':{'v':'s'},'window':{'samples':1},'features':['mean']");

        Array.ForEach(["55", "6553.5", "56"], text => played.Send("s", text));

        Assert.Equal([55, 56], played.Firsts);
        Assert.Contains("failed read 1", played.Dropped, StringComparison.Ordinal);
    }

    private static PlayedIntake Play(string keys, params double[] numbers)
    {
        var played = new PlayedIntake(keys);
        foreach (var number in numbers)
        {
            played.Send("s", FormattableString.Invariant($"{{'v':{number},'w':1}}"));
            played.Pass(1);
        }

        return played;
    }
}
