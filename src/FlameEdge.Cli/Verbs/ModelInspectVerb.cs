using System.CommandLine;
using System.Text.Json;
using FlameEdge.Agent;
using FlameEdge.Cli.Output;
using FlameEdge.Cli.Predicting;
using FlameEdge.Diagnostics;
using FlameEdge.JobFile;
using FlameEdge.Onnx.Inspection;
using Spectre.Console;

namespace FlameEdge.Cli.Verbs;

/// <summary><c>model inspect</c>: shows the contents of an ONNX file, its trainable parts, and what prevents training.</summary>
internal static class ModelInspectVerb
{
    public static Command Create()
    {
        var verb = new Command(
            "inspect",
            "Show the layers and parameters of a model, which of them can learn, and which operators prevent training."
        );
        var arguments = new ModelArguments(verb);
        verb.SetAction(parsed =>
        {
            var report = ModelInspection.Of(arguments.Path(parsed));
            (arguments.IsJson(parsed) ? (Action<TextWriter, ModelReport>)WriteJson : WriteTable)(
                parsed.InvocationConfiguration.Output,
                report
            );
            return ExitCode.Ok;
        });
        return verb;
    }

    private static void WriteTable(TextWriter output, ModelReport report)
    {
        var table = Terminal.Table("node", "operator", "output", "tensors", "values", "gradient");
        foreach (var node in report.Nodes)
        {
            table.AddRow(
                Terminal.Cell(node.Name),
                Terminal.Cell(node.Operator),
                Terminal.Cell(node.Shape is null ? "?" : ModelText.Shape(node.Shape)),
                string.Join("\n", node.Tensors.Select(tensor => Terminal.Cell($"{tensor.Name} {ModelText.Shape(tensor.Shape)}"))),
                string.Join("\n", node.Tensors.Select(tensor => $"{ModelText.Count(tensor):N0} {ModelText.Use(tensor.Use)}")),
                ModelText.Gradient(node.Gradient)
            );
        }

        Terminal.Show(output, table);
        output.WriteLine($"{report.Name}: opset {report.Opset}{(report.Producer.Length > 0 ? $", by {report.Producer}" : "")}");
        output.WriteLine($"takes {Values(report.Inputs)}; gives {Values(report.Outputs)}");
        if (report.Window is { } window)
        {
            output.WriteLine(WindowText.Of(window));
        }

        output.WriteLine($"{report.Trainable:N0} values to learn, {report.Buffers:N0} running statistics, {report.Constant:N0} constants");
        output.WriteLine(report.Obstacle ?? "it can be trained");
        if (report.Notice is { } notice)
        {
            output.WriteLine($"warning: {PlainText.Of(notice)}");
        }
    }

    private static void WriteJson(TextWriter output, ModelReport report)
    {
        using var text = new JsonText(output);
        var json = text.Json;
        json.WriteStartObject();
        json.WriteString("name", report.Name);
        json.WriteString("producer", report.Producer);
        json.WriteNumber("opset", report.Opset);
        WriteValues("inputs", report.Inputs);
        WriteValues("outputs", report.Outputs);
        if (report.Window is { } window)
        {
            json.WritePropertyName("window");
            JsonSerializer.Serialize(json, window, PredictionJson.Default.DescribedWindow);
        }

        json.WriteStartArray("nodes");
        foreach (var node in report.Nodes)
        {
            json.WriteStartObject();
            json.WriteString("name", node.Name);
            json.WriteString("operator", node.Operator);
            ModelText.WriteShape(json, "shape", node.Shape);
            json.WriteString("gradient", ModelText.Gradient(node.Gradient));
            json.WriteStartArray("tensors");
            foreach (var tensor in node.Tensors)
            {
                json.WriteStartObject();
                json.WriteString("name", tensor.Name);
                ModelText.WriteShape(json, "shape", tensor.Shape);
                json.WriteString("use", ModelText.Use(tensor.Use));
                json.WriteEndObject();
            }

            json.WriteEndArray();
            json.WriteEndObject();
            text.Drain();
        }

        json.WriteEndArray();
        json.WriteNumber("trainable", report.Trainable);
        json.WriteNumber("buffers", report.Buffers);
        json.WriteNumber("constant", report.Constant);
        json.WriteString("obstacle", report.Obstacle);
        json.WriteString("notice", report.Notice);
        json.WriteEndObject();

        void WriteValues(string name, IReadOnlyList<ValueReport> values)
        {
            json.WriteStartArray(name);
            foreach (var value in values)
            {
                json.WriteStartObject();
                json.WriteString("name", value.Name);
                json.WriteString("type", value.Type);
                ModelText.WriteShape(json, "shape", value.Shape);
                json.WriteEndObject();
            }

            json.WriteEndArray();
        }
    }

    private static string Values(IReadOnlyList<ValueReport> values) =>
        string.Join(", ", values.Select(value => $"{value.Name}: {value.Type} {ModelText.Shape(value.Shape)}"));
}
