using FlameEdge.Cli.Output;
using FlameEdge.Data;
using FlameEdge.Files;
using FlameEdge.Testing;
using Microsoft.Extensions.Time.Testing;

namespace FlameEdge.Cli.Tests.Output;

/// <summary>No command is silent for long.</summary>
public sealed class WorkProgressTests
{
    private readonly FakeTimeProvider _time = new();

    [Fact]
    public void A_silence_ends_with_the_share_or_the_time_until_the_work_is_over()
    {
        using var error = new StringWriter { NewLine = "\n" };
        using (var progress = new WorkProgress(error, _time))
        {
            Wait(7);
            progress.Report("playing", 0.25);
            Wait(1);
            progress.Report("playing", 1);
            Wait(7);
            progress.Beside(error).WriteLine("round 1");
            Wait(8);
        }

        Wait(20);

        Assert.Equal("playing: 25 %\nround 1\nworking: 23 s\n", error.ToString());
    }

    [Fact]
    public void A_long_file_shows_its_share_while_it_is_read()
    {
        using var error = new StringWriter { NewLine = "\n" };
        using var progress = new WorkProgress(error, _time);
        using var folder = new TemporaryFolder();
        File.WriteAllBytes(folder["long.csv"], new byte[20 << 20]);

        SourceFile.Read(DataFolder.Everywhere, folder["long.csv"], (stream, _) =>
        {
            stream.ReadExactly(new byte[5 << 20]);
            Wait(8);
            return 0;
        });
        Wait(8);

        Assert.Equal("reading long.csv: 25 %\nworking: 16 s\n", error.ToString());
    }

    private void Wait(int seconds)
    {
        for (var second = 0; second < seconds; second++)
        {
            _time.Advance(TimeSpan.FromSeconds(1));
        }
    }
}
