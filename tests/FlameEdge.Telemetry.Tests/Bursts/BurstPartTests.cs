using System.Runtime.InteropServices;
using CsCheck;
using FlameEdge.Channels;
using FlameEdge.Telemetry.Payloads;
using FlameEdge.Testing;
using FlameEdge.Tests.Telemetry.Readings;

namespace FlameEdge.Tests.Telemetry.Bursts;

/// <summary>The parts of a burst make one window, and no window has the samples of two bursts.</summary>
public sealed class BurstPartTests
{
    private const int Length = 24;
    private const string Counted = "'part':'n','parts':'of'";

    // The places at which a burst is cut.
    private static readonly Gen<int[]> s_cuts = Gen.Int[1, Length - 1]
        .Array[1, 6]
        .Select(static cuts => cuts.Append(0).Append(Length).Distinct().Order().ToArray());

    [Theory]
    [InlineData(Counted + ",'id':'b'", true)]
    [InlineData("'part':'n','id':'b'", true)]
    [InlineData(Counted, false)]
    [InlineData("'part':'n'", false)]
    [InlineData("", false)]
    public void Each_whole_burst_is_one_window_and_each_other_is_counted(string keys, bool isShuffled) =>
        Gen.Select(s_cuts, Gen.Int[0, 1], Gen.Int)
            .Seeded()
            .Sample(
                (cuts, first, seed) =>
                {
                    var draw = new Random(seed);
                    var intake = Of(keys);
                    List<float> expected = [];
                    var lost = 0;
                    for (var burst = 0; burst < 6; burst++)
                    {
                        var queues = Enumerable.Range(0, 2).Select(device => PartsOf((2 * burst) + device, cuts, first)).ToArray();
                        foreach (var (device, parts) in queues.Index())
                        {
                            draw.Shuffle(isShuffled ? CollectionsMarshal.AsSpan(parts) : []);
                            if (draw.Next(3) == 0)
                            {
                                parts.RemoveAt(draw.Next(parts.Count));
                                lost++;
                                continue;
                            }

                            var repeated = draw.Next(parts.Count - 1);
                            parts.InsertRange(repeated, keys.Length > 0 ? [parts[repeated]] : []);
                            expected.AddRange(SamplesOf((2 * burst) + device));
                        }

                        SendInTurn(intake, queues, draw);
                        intake.Pass(11);
                    }

                    var windows = intake.Rows.Select(static row => row.Features).OrderBy(static row => row[0]);
                    Assert.Equal(expected, windows.SelectMany(static row => row));
                    Assert.Equal(lost == 0 ? string.Empty : $"incomplete burst {lost}", intake.Dropped);
                    Assert.Equal(0, intake.Intake.Reader.Bursts!.Bytes);
                }
            );

    [Fact]
    public void Parts_with_an_id_never_mix_whatever_comes() =>
        Gen.Select(s_cuts, Gen.Select(Gen.Int[0, 1], Gen.Int[0, 6]).Array[0, 80])
            .Seeded()
            .Sample(
                (cuts, order) =>
                {
                    var intake = Of(Counted + ",'id':'b'");

                    Array.ForEach(order, one => intake.Send("s/a", PartsOf(one.Item1, cuts, 0)[one.Item2 % (cuts.Length - 1)]));

                    Assert.All(intake.Rows, static row => Assert.Equal(SamplesOf((int)row.Features[0] / 100), row.Features));
                },
                iter: 500
            );

    [Fact]
    public void Without_a_pause_the_numbers_show_the_next_burst()
    {
        var intake = Of(Counted);

        string[] parts = [.. PartsOf(0, [0, 8, 16, 24], 0).Skip(1), .. PartsOf(1, [0, 8, 16, 24], 0), .. PartsOf(2, [0, 8, 16, 24], 0)];
        Array.ForEach(parts, part => intake.Send("s/a", part));

        Assert.Equal([100, 200], intake.Rows.Select(static row => row.Features[0]));
        Assert.Equal("incomplete burst 1", intake.Dropped);
        Assert.Contains(
            "a burst of 'a' has ended after 2 parts with 16 of 24 samples",
            Assert.Single(intake.Log),
            StringComparison.Ordinal
        );
    }

    [Fact]
    public void Bytes_may_be_cut_anywhere_and_count_down_in_the_topic() =>
        Gen.Select(Gen.Short.Array[3 * Length], Gen.Int[1, 150])
            .Seeded()
            .Sample(
                (numbers, size) =>
                {
                    var decode = string.Join(
                        ',',
                        "xyz".Select(static (name, axis) => $"'{name}':{{'from':'$','samples':'int16','axes':3,'axis':{axis}}}")
                    );
                    var intake = Raw(
                        $"'filter':'s/+/+/+','fields':['x','y','z'],'decode':{{{decode}}},"
                            + "'burst':{'idLevel':2,'partLevel':3,'countsDown':true}"
                    );
                    var chunks = MemoryMarshal.AsBytes(numbers.AsSpan()).ToArray().Chunk(size).ToList();

                    foreach (var (at, chunk) in chunks.Index())
                    {
                        intake.Rows.AddRange(intake.Intake.Take(new TopicMessage($"s/a/m7/{chunks.Count - 1 - at}", chunk)));
                    }

                    var axes = Enumerable.Range(0, 3).SelectMany(axis => numbers.Where((_, at) => at % 3 == axis));
                    Assert.Equal(axes.Select(static number => (float)number), Assert.Single(intake.Rows).Features);
                    Assert.Empty(intake.Log);
                }
            );

    [Fact]
    public void A_burst_has_the_time_and_the_single_values_of_its_first_part()
    {
        var intake = new PlayedIntake(
            "'filter':'s','fields':['x','rpm'],'timeField':'t','rateHz':100,'burst':{'part':'n'},'window':{'samples':4},'features':['mean']"
        );

        intake.Send("s", "{'t':1772409600,'n':0,'rpm':900,'x':[1,2]}");
        intake.Send("s", "{'t':1772409601,'n':1,'rpm':901,'x':[3,6]}");

        Assert.Equal([3, 900], Assert.Single(intake.Windows));
    }

    [Theory]
    [InlineData(30, "")]
    [InlineData(20, "incomplete burst 2")]
    public void A_longer_burst_is_cut_and_a_shorter_one_is_dropped(int samples, string dropped)
    {
        var intake = Of(string.Empty);

        for (var burst = 0; burst < 2; burst++)
        {
            intake.Send("s/a", $"{{'x':[{string.Join(',', Enumerable.Range(100 * burst, samples))}]}}");
            intake.Pass(5);
        }

        Assert.Equal(dropped, intake.Dropped);
        Assert.Equal(samples < Length ? [] : SamplesOf(0).Concat(SamplesOf(1)), intake.Rows.SelectMany(static row => row.Features));
    }

    [Theory]
    [InlineData("'of':2,'b':1", "its number")]
    [InlineData("'n':-1,'of':2,'b':1", "its number")]
    [InlineData("'n':0,'of':0,'b':1", "the count of parts")]
    [InlineData("'n':0,'of':2", "the id of its burst")]
    public void A_part_without_its_place_is_reported(string place, string lacking)
    {
        var intake = Of(Counted + ",'id':'b'");

        intake.Send("s/a", $"{{{place},'x':[1,2]}}");

        Assert.Contains($"lacks {lacking}", Assert.Single(intake.Log), StringComparison.Ordinal);
    }

    [Fact]
    public void Incomplete_bursts_stay_within_their_memory_and_free_it_for_later_ones()
    {
        var intake = Of(Counted);
        var part = $"{{'n':0,'of':2,'x':[{string.Join(',', Enumerable.Repeat(1, 60_000))}]}}";

        for (var device = 0; device < 100; device++)
        {
            intake.Send($"s/{device}", part);
            Assert.InRange(intake.Intake.Reader.Bursts!.Bytes, 1, BurstJoiner.MaxBytes);
        }

        intake.Pass(11);
        PartsOf(1, [0, 12, 24], 0).ForEach(one => intake.Send("s/a", one));

        Assert.Equal("incomplete burst 100", intake.Dropped);
        Assert.Equal(SamplesOf(1), Assert.Single(intake.Rows).Features);
    }

    private static PlayedIntake Of(string burst) => Raw($"'filter':'s/+','fields':['x'],'burst':{{{burst}}}");

    private static PlayedIntake Raw(string keys) =>
        new(
            $"{keys},'deviceLevel':1,'window':{{'samples':{Length}}},'features':'samples','classes':['ok'],'label':{{'otherwise':'ok'}}",
            isWatched: false
        );

    private static IEnumerable<float> SamplesOf(int burst) => Enumerable.Range(100 * burst, Length).Select(static sample => (float)sample);

    private static List<string> PartsOf(int burst, int[] cuts, int first) =>
        [
            .. cuts.Zip(cuts.Skip(1))
                .Select(
                    (cut, at) =>
                        $"{{'b':{burst},'n':{first + at},'of':{cuts.Length - 1},"
                        + $"'x':[{string.Join(',', SamplesOf(burst).Take(cut.First..cut.Second))}]}}"
                ),
        ];

    private static void SendInTurn(PlayedIntake intake, List<string>[] devices, Random draw)
    {
        while (Array.Exists(devices, static parts => parts.Count > 0))
        {
            var device = draw.Next(devices.Length);
            if (devices[device] is [var part, ..])
            {
                intake.Send($"s/{device}", part);
                devices[device].RemoveAt(0);
            }
        }
    }
}
