using System.Text;
using FlameEdge.Trainers;

namespace FlameEdge.Agent.Tests.Trainers;

public class ChildOutputTests
{
    private readonly PlayedSite _played = new();

    [Fact]
    public async Task Long_lines_are_cut_and_control_characters_are_replaced()
    {
        await ReadAsync($"{new string('x', 200_000)}\n\u001b[31mred\r\n10 %\rno end");

        Assert.Equal([$"{new string('x', ChildOutput.LongestLine)}…", " [31mred", "10 %", "no end"], _played.Logged);
    }

    [Fact]
    public async Task A_flood_is_counted_and_its_last_lines_are_kept()
    {
        var output = await ReadAsync(string.Concat(Enumerable.Range(1, 5000).Select(static line => $"{line}\n")));

        Assert.Equal(ChildOutput.Burst + 1, _played.Logged.Count);
        Assert.StartsWith("(4800 lines are left out", _played.Logged.Last(), StringComparison.Ordinal);
        Assert.Equal("4997 | 4998 | 4999 | 5000", output.LastLines);
    }

    private async Task<ChildOutput> ReadAsync(string printed)
    {
        var output = new ChildOutput(_played.Logged.Enqueue, _played.Clock);
        await using var stream = new MemoryStream(Encoding.UTF8.GetBytes(printed));
        await output.ReadAsync(stream, isError: false, TestContext.Current.CancellationToken);
        return output;
    }
}
