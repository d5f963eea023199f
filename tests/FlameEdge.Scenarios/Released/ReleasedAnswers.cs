using System.Globalization;
using FlameEdge.Testing;

namespace FlameEdge.Scenarios.Released;

internal static class ReleasedAnswers
{
    /// <summary>Compares the output of <c>model predict</c> with that of a release. The three paths are inside the folder.</summary>
    public static async Task CheckAsync(TemporaryFolder folder, string model, string input, string answers)
    {
        var released = await File.ReadAllLinesAsync(folder[answers]);

        var (code, output, error) = await Command.CallAsync("model", "predict", folder[model], folder[input]);

        Assert.True(code == ExitCode.Ok, error);
        var lines = output.Replace($"{folder.Path}/", "", StringComparison.Ordinal).TrimEnd().Split('\n');
        Assert.Equal(released.Length, lines.Length);
        Assert.StartsWith(released[0], lines[0], StringComparison.Ordinal);
        foreach (var (then, now) in released.Zip(lines, static (then, now) => (then.Split(','), now.Split(','))).Skip(1))
        {
            // Further columns may follow the confidence. Another processor may round its last digit differently.
            var last = then.Length - 1;
            Assert.Equal(then[..last], now[..last]);
            Assert.Equal(Number(then[last]), Number(now[last]), 0.00015);
        }

        static double Number(string text) => double.Parse(text, CultureInfo.InvariantCulture);
    }
}
