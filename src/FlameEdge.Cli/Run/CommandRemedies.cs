using FlameEdge.Cli.Output;
using FlameEdge.Planning;

namespace FlameEdge.Cli.Run;

/// <summary>Words the planner's advice as options of <c>run</c>.</summary>
internal sealed class CommandRemedies : Remedies
{
    /// <summary>The only instance.</summary>
    public static CommandRemedies Instance { get; } = new();

    /// <inheritdoc/>
    public override string Of(Setting setting) =>
        (setting.DatasetKey ?? setting.Key, setting.Values) switch
        {
            ("ignore", var columns) => $"add {string.Join(' ', columns.Select(static name => $"--ignore {ShellWord.Of(name)}"))}",
            ("predict", [var kind]) => $"add --predict {kind}",
            ("ahead", [var time]) => $"write --ahead {time} in place of --set {setting.Key}",
            ("evaluation", _) => "score it with 'model predict' or as 'evaluation'",
            _ => $"add {OptionOf(setting)}",
        };

    /// <inheritdoc/>
    public override string NameOf(RequestPart part) =>
        part switch
        {
            RequestPart.Label => "--label",
            RequestPart.Ignore => "--ignore",
            RequestPart.PredictNumber => "--predict number",
            RequestPart.Ahead => "--ahead",
            RequestPart.TimeColumn =>
                $"{OptionOf(Setting.OfDataset("time", "COLUMN"))}, or {OptionOf(Setting.OfDataset("time", "[DATE, TIME]"))}",
            _ => "a value of --set",
        };

    /// <inheritdoc/>
    public override string OfReader(string message) => UsableFiles.ForCommandLine(message);

    private static string OptionOf(Setting setting)
    {
        var value = string.Join(',', setting.Values);
        return $"--set {(ShellWord.Of(value) == value ? $"{setting.Key}={value}" : ShellWord.Of($"{setting.Key}={value}"))}";
    }
}
