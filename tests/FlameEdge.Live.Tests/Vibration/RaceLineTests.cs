using System.IO.Compression;
using System.Runtime.InteropServices;
using FlameEdge.Live;
using FlameEdge.Live.Devices.Vibration;
using FlameEdge.Telemetry;
using FlameEdge.Testing;

namespace FlameEdge.Tests.Live.Vibration;

/// <summary>The lines of the envelope name the damaged race, and nothing else.</summary>
public sealed class RaceLineTests
{
    public static bool HasNoData => SharedData.IsAbsent;

    // The bearing faults of the Society for Machinery Failure Prevention Technology, recorded by Eric Bechhoefer.
    [Theory(Skip = SharedData.Absent, SkipWhen = nameof(HasNoData))]
    [Trait("Category", "Golden")]
    [InlineData(8192)]
    [InlineData(4096)]
    public void Nine_of_ten_real_windows_get_their_race_and_none_the_other(int samples)
    {
        const int RecordedSamples = 38_401;
        var bearing = new LiveBearing
        {
            Rpm = 1500,
            Outer = 3.245,
            Inner = 4.755,
        };
        using var archive = ZipFile.OpenRead(SharedData.Path("data", "vibration", "mfpt.npz"));
        List<(Race Truth, Race Named)> windows = [];
        foreach (var entry in archive.Entries)
        {
            var bytes = new byte[entry.Length];
            using var file = entry.Open();
            file.ReadExactly(bytes);
            var signal = Array.ConvertAll(MemoryMarshal.Cast<byte, float>(bytes.AsSpan())[^RecordedSamples..].ToArray(), static one =>
                (double)one
            );
            var truth = entry.Name.StartsWith("outer", StringComparison.Ordinal) ? Race.Outer : Race.Inner;
            for (var start = 0; start + samples <= signal.Length; start += 2048)
            {
                windows.Add((truth, RaceOf(signal[start..(start + samples)], bearing)));
            }
        }

        var right = windows.Count(static one => one.Named == one.Truth);
        TestContext.Current.SendDiagnosticMessage($"{right} of {windows.Count} windows of {samples} samples have their race");
        Assert.Equal(14, archive.Entries.Count);
        Assert.InRange(right, 0.9 * windows.Count, windows.Count);
        Assert.DoesNotContain(windows, static one => one.Named != one.Truth && one.Named != Race.None);
    }

    [Theory]
    [InlineData(nameof(Damage.None), nameof(Race.None), 100)]
    [InlineData(nameof(Damage.OuterRace), nameof(Race.Outer), 95)]
    [InlineData(nameof(Damage.InnerRace), nameof(Race.Inner), 95)]
    public void Simulated_machines_get_their_race_at_any_speed(string damage, string race, int least)
    {
        var named = (
            from seed in Enumerable.Range(0, 100)
            let machine = new SimulatedMachine(seed)
            let rpm = 600 + (24 * seed)
            select RaceOf(machine.Burst(rpm, Enum.Parse<Damage>(damage), samples: 8192), BearingOf(machine, rpm)).ToString()
        ).ToList();

        Assert.InRange(named.Count(one => one == race), least, 100);
        Assert.Empty(named.Except([race, nameof(Race.None)]));
    }

    [Fact]
    public void A_part_that_strikes_once_a_turn_is_no_race()
    {
        var machine = new SimulatedMachine(1);
        var burst = machine.Burst(1500, samples: 8192);
        for (var at = 0; at < burst.Length; at += 512)
        {
            burst[at] += 5;
        }

        Assert.Equal(
            Race.None,
            RaceOf(
                burst,
                new()
                {
                    Rpm = 1500,
                    Outer = 3.1,
                    Inner = 5.5,
                }
            )
        );
    }

    [Theory]
    [InlineData(1500, 256)]
    [InlineData(1, 4096)]
    [InlineData(400_000, 4096)]
    public void A_burst_that_cannot_show_the_lines_names_no_race(double rpm, int samples)
    {
        var machine = new SimulatedMachine(1);

        Assert.Equal(Race.None, RaceOf(machine.Burst(1500, Damage.OuterRace, samples: samples), BearingOf(machine, rpm)));
        Assert.Equal(Race.None, RaceOf(new double[4096], BearingOf(machine, 1500)));
    }

    private static LiveBearing BearingOf(SimulatedMachine machine, double rpm) =>
        new()
        {
            Rpm = rpm,
            Outer = machine.Outer,
            Inner = machine.Inner,
        };

    private static Race RaceOf(double[] burst, LiveBearing bearing) =>
        RaceLines.Find([new(burst, SimulatedMachine.RateHz)], bearing)?.Race ?? Race.None;
}
