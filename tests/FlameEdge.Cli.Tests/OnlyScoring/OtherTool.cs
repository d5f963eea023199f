using System.Globalization;
using System.Text.Json;

namespace FlameEdge.Cli.Tests.OnlyScoring;

/// <summary>A model that <c>OtherTools/make.py</c> has exported, with the answers of its own tool for <see cref="Rows"/>.</summary>
/// <param name="Probabilities">The highest probability of each row; null if the tool gives none.</param>
internal sealed record OtherTool(string[]? Classes, string[]? Labels, float[]? Probabilities, float[]? Numbers)
{
    private static readonly string s_folder = Path.Combine(AppContext.BaseDirectory, "OnlyScoring", "OtherTools");

    public static IReadOnlyDictionary<string, OtherTool> All { get; } =
        JsonSerializer.Deserialize<Dictionary<string, OtherTool>>(
            File.ReadAllText(Path.Combine(s_folder, "answers.json")),
            JsonSerializerOptions.Web
        )!;

    public static string[] Columns { get; } = ["amps", "heat", "flow"];

    public static string[] Lines { get; } = [.. File.ReadLines(Path.Combine(s_folder, "rows.csv")).Skip(1)];

    public static float[][] Rows { get; } =
        Array.ConvertAll(Lines, static line =>
            Array.ConvertAll(line.Split(','), static cell => float.Parse(cell, CultureInfo.InvariantCulture))
        );

    public static string PathOf(string name) => Path.Combine(s_folder, $"{name}.onnx");
}
