namespace FlameEdge.Cli.Tests.Run;

public sealed class ExportTablesTests : Tool
{
    [Fact]
    [Trait("group", "all")]
    public async Task A_model_learns_from_the_tags_of_each_machine_and_predicts_the_same_export()
    {
        var lines =
            from machine in "ab"
            from minute in Enumerable.Range(0, 60)
            from value in minute % 2 == 0 ? (string[])["oil,40.5", "state,ok", "battery,90"] : ["oil,70.5", "state,hot"]
            select $"2026-03-02 01:{minute:00},{machine},{value}";
        var export = Write("plant.csv", $"time,machine,tag,value\n{string.Join('\n', lines)}");

        var run = await RunAsync("run", export, "--label", "state", "--out", Folder, "--set", "model.trees=2");
        var predicted = await RunAsync("model", "predict", Path.Combine(Folder, "predictor.onnx"), export);

        Assert.Equal((0, 0), (run.Exit, predicted.Exit));
        Assert.Equal("time,oil,state", File.ReadLines(Path.Combine(Folder, "export-tables", "b.csv")).First());
        Assert.Contains("2026-03-02T01:01:00,b,70.5,hot,hot,", predicted.Output, StringComparison.Ordinal);

        using var running = State.FolderLock.Take(Path.Combine(Folder, "state"));
        var table = await File.ReadAllTextAsync(Path.Combine(Folder, "export-tables", "b.csv"), TestContext.Current.CancellationToken);
        await File.AppendAllTextAsync(export, "\n2026-03-02 02:00,b,state,ok", TestContext.Current.CancellationToken);
        Assert.Equal(ExitCode.BadState, (await RunAsync("run", export, "--label", "state", "--out", Folder)).Exit);
        Assert.Equal(
            table,
            await File.ReadAllTextAsync(Path.Combine(Folder, "export-tables", "b.csv"), TestContext.Current.CancellationToken)
        );
    }
}
