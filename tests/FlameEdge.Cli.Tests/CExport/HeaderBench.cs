using System.Globalization;
using System.Runtime.InteropServices;
using System.Text.Json;
using FlameEdge.Data.Csv.Windows;
using FlameEdge.Models.Loading.Csv;
using FlameEdge.Onnx.Predicting;
using FlameEdge.Testing;

namespace FlameEdge.Cli.Tests.CExport;

/// <summary>Exports a predictor, runs its header, and compares the results with those of <c>model predict</c>.</summary>
internal sealed class HeaderBench(string predictor) : IDisposable
{
    private const float Tie = 1e-6f;

    public TemporaryFolder Folder { get; } = new();

    public Predictor Model { get; } = Predictor.Open(predictor);

    /// <summary>The compiler's arguments for the program that predicts the file of inputs.</summary>
    public string[] Build =>
        [
            "-std=c99",
            .. CTools.Warnings,
            $"-I{Folder.Path}",
            $"-DFOLDER=\"{Folder.Path}\"",
            CTools.Source("rows.c"),
            CTools.Source("call.c"),
            "-lm",
            $"-o{Folder["rows"]}",
        ];

    private ModelWindow? Window => ModelWindow.Of(Model.Description);

    public Task<string> ExportAsync(params string[] options) =>
        CTools.ToolAsync(["model", "export", predictor, "--output", Folder["model.h"], .. options]);

    /// <summary>The values of a file that the header takes, row by row.</summary>
    public float[] Read(string path)
    {
        var file = MeasuredFile.Read(path, Window?.SamplesOf(Model.Description) ?? Model.Description);
        return [.. file.Parts(rows: 4096).SelectMany(static part => part.Rows(0, part.Count).Numbers)];
    }

    /// <summary>Checks that the header compiles without a warning as C and as C++, and builds the program with sanitizers.</summary>
    public async Task CompileAsync(string compiler = "gcc")
    {
        string[] alone = [.. CTools.Warnings, $"-I{Folder.Path}", "-S", $"-o{Folder["call.s"]}", CTools.Source("call.c")];
        await CTools.RunAsync(compiler, ["-std=c99", "-fsyntax-only", .. CTools.Warnings, Folder["model.h"]]);
        await CTools.RunAsync(compiler, ["-xc++", "-std=c++11", "-O2", .. alone]);
        await CTools.RunAsync(compiler, [.. CTools.Sanitizers, .. Build]);
    }

    public async Task<CRow[]> RunAsync(float[] values)
    {
        var bytes = MemoryMarshal.AsBytes(values.AsSpan()).ToArray();
        await File.WriteAllBytesAsync(Folder["inputs"], bytes, TestContext.Current.CancellationToken);

        await CTools.RunAsync(Folder["rows"]);
        return TakeOutputs();
    }

    /// <summary>Reads and deletes what the program has written.</summary>
    public CRow[] TakeOutputs()
    {
        var floats = MemoryMarshal.Cast<byte, float>(File.ReadAllBytes(Folder["outputs"]).AsSpan()).ToArray();
        File.Delete(Folder["outputs"]);
        var end = 1 + Model.Description.Count;
        return [.. floats.Chunk(end + Model.Columns.Numbers.Count).Select(row => new CRow((int)row[0], row[1..end], row[end..]))];
    }

    /// <summary>Checks every row. Returns the largest difference of a confidence, or of a number in deviations of its label.</summary>
    public async Task<double> CompareAsync(float[] values, CRow[] found)
    {
        var output = await CTools.ToolAsync("model", "predict", predictor, WriteCsv(values), "--format", "json");
        using var json = JsonDocument.Parse(output);
        var rows = json.RootElement.GetProperty("rows");
        Assert.Equal(rows.GetArrayLength(), found.Length);
        var differences = rows.EnumerateArray().Zip(found, DifferenceOf).ToList();
        Assert.All(differences, static difference => Assert.InRange(difference, 0, 0.001));
        return differences.Max();
    }

    /// <summary>Writes the values without a label, so that no change of class starts a window.</summary>
    public string WriteCsv(float[] values)
    {
        var names = Window?.Columns ?? Model.Columns.Numbers;
        var cells = values.Select(static value => float.IsNaN(value) ? "" : value.ToString(CultureInfo.InvariantCulture));
        File.WriteAllLines(Folder["rows.csv"], cells.Chunk(names.Count).Prepend(names).Select(static row => string.Join(',', row)));
        return Folder["rows.csv"];
    }

    public void Dispose()
    {
        Model.Dispose();
        Folder.Dispose();
    }

    private double DifferenceOf(JsonElement row, CRow found)
    {
        JsonElement[] cells = [.. row.EnumerateObject().Select(static cell => cell.Value)];
        if (cells[^1].ValueKind == JsonValueKind.Null)
        {
            // Only the tool tests whether a class depends on a missing value.
            var hasGap = Window is null ? cells[..^2].Any(static cell => cell.ToString().Length == 0) : found.Features.Any(float.IsNaN);
            Assert.True(found.Result == -1 || (hasGap && Model.Labels.Count == 0 && Model.Description.Standardize != "none"));
            return 0;
        }

        if (Model.Labels is { Count: > 0 } labels)
        {
            Assert.Equal(0, found.Result);
            return cells[^labels.Count..].Select((cell, at) => Math.Abs(cell.GetDouble() - found.Scores[at]) / labels[at].Deviation).Max();
        }

        var expected = Model.Classes.ToList().IndexOf(cells[^2].ToString());
        Assert.InRange(found.Scores[found.Result] - found.Scores[expected], 0, Tie);
        return Math.Abs(cells[^1].GetDouble() - found.Scores[expected]);
    }
}
