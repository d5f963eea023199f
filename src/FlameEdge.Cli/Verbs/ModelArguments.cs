using System.CommandLine;

namespace FlameEdge.Cli.Verbs;

/// <summary>The arguments of the verbs that examine a model file.</summary>
internal sealed class ModelArguments
{
    private readonly Argument<string> _file = new("FILE") { Description = "an ONNX model for inference" };
    private readonly Option<string> _format = new("--format") { Description = "format of the output" };

    public ModelArguments(Command verb)
    {
        _format.DefaultValueFactory = _ => "table";
        _format.AcceptOnlyFromAmong("table", "json");
        verb.Add(_file);
        verb.Add(_format);
    }

    public string Path(ParseResult parsed) => parsed.GetValue(_file)!;

    public bool IsJson(ParseResult parsed) => parsed.GetValue(_format) == "json";
}
