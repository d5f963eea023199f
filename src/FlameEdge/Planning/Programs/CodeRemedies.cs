namespace FlameEdge.Planning.Programs;

/// <summary>Words the planner's advice as C#.</summary>
/// <param name="hasFiles">True for <c>FromCsv</c>, false for <c>FromRows</c>.</param>
internal sealed class CodeRemedies(bool hasFiles) : Remedies
{
    /// <inheritdoc/>
    public override string Of(Setting setting) =>
        (setting.DatasetKey ?? setting.Key, setting.Values) switch
        {
            ("ignore", var columns) when hasFiles => $"pass ignore: [{Quoted(columns)}] to FromCsv",
            ("ignore", var columns) => $"add {Quoted(columns)} to RowsJobOptions.Ignore",
            ("categories", _) when hasFiles => "pass categories: [] to FromCsv",
            ("predict", [var kind]) => WithRows($"set RowsJobOptions.PredictsNumbers = {(kind == "number" ? "true" : "false")}"),
            ("ahead", _) => OfColumns("calendar", "[hour, weekday]"),
            ("optimizer.kind", _) => "run job with { Optimizer = new() }",
            ("model.trainLast", _) => "set ModelSpec.TrainLast",
            ("evaluation", _) => "score it with FlameEdgeModel.PredictAsync",
            var (key, values) => OfColumns(key, string.Join(", ", values)),
        };

    /// <inheritdoc/>
    public override string NameOf(RequestPart part) =>
        part switch
        {
            RequestPart.Label => "label",
            RequestPart.Ignore => hasFiles ? "ignore" : "RowsJobOptions.Ignore",
            RequestPart.PredictNumber => "RowsJobOptions.PredictsNumbers",
            RequestPart.Ahead => "RowsJobOptions.Settings[\"ahead\"]",
            RequestPart.TimeColumn => "RowsJobOptions.Settings[\"time\"]",
            _ => "a setting of the program",
        };

    private static string Quoted(IEnumerable<string> texts) =>
        string.Join(
            ", ",
            texts.Select(static text =>
                $"\"{text.Replace(@"\", @"\\", StringComparison.Ordinal).Replace("\"", "\\\"", StringComparison.Ordinal)}\""
            )
        );

    private string OfColumns(string key, string value) => WithRows($"set RowsJobOptions.Settings[\"{key}\"] = {Quoted([value])}");

    private string WithRows(string remedy) => hasFiles ? $"learn with FromRows, and {remedy}" : remedy;
}
