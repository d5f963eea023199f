using FlameEdge.Live.Playing.Reading;
using FlameEdge.Testing;

namespace FlameEdge.Tests.Live.Playing;

/// <summary>Files in which a column may name the machine of each row.</summary>
public sealed class DeviceColumnTests : IDisposable
{
    private readonly TemporaryFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Theory]
    [InlineData("pump", "P", 0, false)]
    [InlineData("pump", "P", 0, true)]
    [InlineData("Anlage", "", 0, false)]
    [InlineData("asset_no", "470", 0, true)]
    [InlineData("Anlage", "A", 2, false)]
    [InlineData("line", "", 450, true)]
    public void Machines_in_one_file_are_devices_of_their_own(string column, string prefix, int secondsApart, bool areInBlocks)
    {
        var all =
            from step in Enumerable.Range(0, 1200)
            from machine in Enumerable.Range(1, 4)
            orderby areInBlocks ? machine : 0
            select $"{At((1800 * step) + (secondsApart * machine))},{(step % 50 < 40 ? "steel" : "brass")},{prefix}{machine},{step % 7}.5";

        using var rows = Open($"time,material,{column},oil", all);

        Assert.Equal(
            Enumerable.Range(1, 4).Select(machine => ($"{prefix}{machine}", 1200L)),
            rows.Devices.Select(one => (one.Name, one.Rows))
        );
        Assert.Equal(["oil"], rows.Fields);
        Assert.Single(rows.Notes, note => note.Contains($"column '{column}' names the devices", StringComparison.Ordinal));
    }

    [Fact]
    public void Exports_that_overlap_do_not_hide_the_machines()
    {
        var all = Enumerable.Range(0, 200).Select(static row => $"{At(row / 2 * 60)},P{row % 2},{row % 7}.5").ToList();

        using var rows = Open("time,pump,oil", [.. all, .. all.Skip(50)]);

        Assert.Equal([100, 100], rows.Devices.Select(static device => device.Rows));
    }

    [Theory]
    [InlineData("weather")]
    [InlineData("step_no")]
    [InlineData("level")]
    [InlineData("sample")]
    public void A_remark_a_cycle_a_measurement_and_a_count_within_a_second_name_no_machines(string column)
    {
        var all = Enumerable
            .Range(0, 600)
            .Select(row =>
                column switch
                {
                    "weather" => $"{At((row - (row / 6)) * 3600)},{(row % 6 == 0 ? "mist" : "rain")}",
                    "step_no" => $"{At(row * 60)},{row % 4}",
                    "level" => $"{At(row / 2)},{row * 7 % 31}",
                    _ => $"{At(row / 4)},{row % 4}",
                } + $",{row % 11}.5"
            );

        using var rows = Open($"time,{column},oil", all);

        Assert.Equal(600, Assert.Single(rows.Devices).Rows);
    }

    private static string At(int seconds) => $"{new DateTime(2026, 3, 2).AddSeconds(seconds):s}";

    private RecordedRows Open(string header, IEnumerable<string> lines)
    {
        File.WriteAllLines(_folder["hall.csv"], lines.Prepend(header));
        return RecordedRows.Open(new([_folder["hall.csv"]]), TestContext.Current.CancellationToken);
    }
}
