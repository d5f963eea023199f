using FlameEdge.Testing;

namespace FlameEdge.Cli.Tests;

/// <summary>A run on parts of which every tenth is hot. A fifth of the hot ones fail, and no others.</summary>
public sealed class ThresholdRun : IAsyncLifetime
{
    /// <summary>The rare class. Its name needs quotes, and has the sign that ends a name in the option.</summary>
    public const string Fault = "a=b c";

    private readonly TemporaryFolder _folder = new();

    public string Predictor => _folder["out", "predictor.onnx"];

    /// <summary>A file with the same rows as the run has held out.</summary>
    public string Scored => _folder["scored.csv"];

    public async ValueTask InitializeAsync()
    {
        await File.WriteAllLinesAsync(_folder["parts.csv"], Lines(2500), TestContext.Current.CancellationToken);
        await File.WriteAllLinesAsync(Scored, Lines(500), TestContext.Current.CancellationToken);
        var run = await Outcome.OfAsync(
            "run",
            _folder["parts.csv"],
            "--label",
            "state",
            "--set",
            "favorRare=false",
            "--out",
            _folder["out"]
        );
        Assert.True(run.Code == ExitCode.Ok, run.Error);
    }

    public ValueTask DisposeAsync()
    {
        _folder.Dispose();
        return ValueTask.CompletedTask;
    }

    private static IEnumerable<string> Lines(int rows) =>
        Enumerable.Range(0, rows).Select(static row => $"{row % 10},{(row % 50 == 9 ? Fault : "ok")}").Prepend("heat,state");
}
