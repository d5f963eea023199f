using FlameEdge.Data.Csv.Windows;
using FlameEdge.Diagnostics;
using FlameEdge.Models.Description;
using FlameEdge.Onnx.Format;
using FlameEdge.Onnx.Graphs;
using FlameEdge.Onnx.Predicting;
using FlameEdge.Onnx.Predicting.Sites;
using DataType = FlameEdge.Onnx.Format.TensorProto.Types.DataType;

namespace FlameEdge.Onnx.CExport;

/// <summary>The parts of a predictor that a header is made of. Rejects what a header cannot compute.</summary>
internal sealed class ExportedModel
{
    /// <summary>The operator that puts the standardized row before a layer's outputs, for the last layer of a Canoe site.</summary>
    public const string RowJoin = "Concat";

    private const string Advice = "Learn a model of the kind trees, mlp or softmax";

    private static readonly string[] s_operators = [TreeChecks.Operator, "Gemm", "Relu", "Tanh", "Sigmoid", "Flatten", "Identity"];

    private readonly string _where;

    /// <exception cref="ModelMismatchException">A header cannot hold this model, or the file is damaged.</exception>
    public ExportedModel(PredictorFile file, string where)
    {
        _where = where;
        Graph = ModelProto.Parser.ParseFrom(file.Content).Graph ?? new();
        if (Graph.Name == SiteGraph.Mixed)
        {
            throw Refusal("it joins several networks of a Canoe site. Learn the model with a federated job");
        }

        Description = file.Description;
        Inputs = MeasuredColumns.Of(Description).Numbers;
        Outputs = Description.Measured is { } labels ? [.. labels.Select(static label => label.Column)] : file.Classes;
        Window = ModelWindow.Of(Description);
        Layers = Description.Version == DataDescription.CurrentVersion || Obstacle() is null ? FindLayers() : [];
        if (Obstacle() is { } obstacle)
        {
            throw Refusal(obstacle);
        }

        if (Inputs.Count == 0 || Outputs.Count == 0 || Outputs.Any(static name => name is null))
        {
            throw Damaged("it does not name its columns and classes");
        }

        Row = new(Description);
    }

    public GraphProto Graph { get; }

    public DataDescription Description { get; }

    public IReadOnlyList<string> Inputs { get; }

    /// <summary>The names of the classes, or of the measured values.</summary>
    public IReadOnlyList<string> Outputs { get; }

    public ModelWindow? Window { get; }

    public RowCode Row { get; }

    /// <summary>The nodes from the standardized row to the logits. Each takes the result of the one before it.</summary>
    public IReadOnlyList<NodeProto> Layers { get; }

    /// <summary>The node with the trees; null for a network.</summary>
    public NodeProto? Trees => Layers is [{ OpType: TreeChecks.Operator } trees] ? trees : null;

    public ModelMismatchException Refusal(string reason) => new($"{_where} cannot become a C header: {reason}.");

    public ModelMismatchException Unsupported(string part) => Refusal($"it has {part}. {Advice}");

    public ModelMismatchException Damaged(string fault) => ModelFile.Damaged(_where, fault);

    // The preparation computes in double, so it ends with the first cast to float.
    private NodeProto[] FindLayers()
    {
        var nodes = Graph.Node.ToList();
        var first = nodes.FindIndex(static node => node.OpType == "Cast" && node.Int("to", 0) == (long)DataType.Float);
        var last = nodes.FindIndex(static node => node.Output.Contains("logits"));
        if (first < 0 || last <= first)
        {
            throw Damaged("it has no learned model");
        }

        var layers = nodes[(first + 1)..(last + 1)];
        var row = layers.Find(static node => node.OpType is not ("Flatten" or "Identity"))?.Input.FirstOrDefault();
        bool JoinsRow(NodeProto node) => node is { OpType: RowJoin, Input: [var front, _] } && front == row && node.Int("axis", 0) == 1;
        string[] others =
        [
            .. layers.Where(node => !JoinsRow(node)).Select(static node => node.OpType).Except(s_operators, StringComparer.Ordinal),
        ];
        if (others.Length > 0)
        {
            throw Unsupported($"the {(others.Length == 1 ? "operator" : "operators")} {string.Join(", ", others)}");
        }

        var taken = layers.Select(node => node.Input.ElementAtOrDefault(JoinsRow(node) ? 1 : 0));
        return taken.Zip(nodes.Skip(first)).All(static pair => pair.First == pair.Second.Output.FirstOrDefault())
            ? [.. layers.Where(static node => node.OpType is not ("Flatten" or "Identity"))]
            : throw Unsupported("layers that branch");
    }

    private string? Obstacle() =>
        Description switch
        {
            { Shape: not null } => "it takes pictures. Learn from columns of numbers",
            { Window.IsRaw: true } => "it takes raw samples. Learn it from the features of a window",
            { PredictsInput: true } or { Measured: [{ IsClass: true }, ..] } => "only 'predict: class' and 'predict: number' are exported",
            { Standardize: "local" } => "with 'standardize: local' it has no scale inside. Learn it with 'standardize: pooled'",
            { Scale: <= 0 } => "its 'scale' is not above 0. Learn it with a positive scale",
            { Window: not null } when Window is null => "its features do not come from one window with a fixed number of samples. "
                + "Learn it with 'window.samples', and without 'ahead' and 'lags'",
            _ when CalendarFeatures.TextOf(Description) is { } calendar =>
                $"it needs the {calendar} of each row, and a header has no clock. {CalendarFeatures.WayWithout}",
            { HasHistory: true } => "it takes a week of history, which only files supply. Remove 'history' from the job",
            _ when MeasuredColumns.Of(Description).Texts is [var column, ..] =>
                $"column '{Excerpt.Of(column)}' holds text. Learn without it (--ignore), or replace its texts with numbers",
            _ => null,
        };
}
