using System.Globalization;
using FlameEdge.Methods;
using FlameEdge.Topology;

namespace FlameEdge.JobFile.Reading;

/// <summary>Reads the plain settings of a job: model and rounds.</summary>
internal static class SettingsReader
{
    private const string All = "all";

    // Timers cannot wait longer.
    private static readonly TimeSpan s_longestWait = TimeSpan.FromDays(49);

    private static readonly string[] s_ofTrees = ["trees", "depth"];
    private static readonly string[] s_ofOnnx = ["trainingMode", "lastLayer"];

    public static ModelSpec? Model(SpecMapping? node, string folder, SpecProblems problems)
    {
        if (node is null)
        {
            return null;
        }

        var fields = new Fields(node, "model", JobKeys.Model, problems);
        var kind = fields.OneOf(
            "kind",
            ["softmax", "linear", "mlp", "lenet", "cnn", "onnx", "torch", ModelSpec.TreesKind, ModelSpec.OwnKind]
        );
        if (kind is null && fields["kind"] is null)
        {
            problems.Add(node, "model: kind is missing; use softmax, linear, mlp, lenet, cnn, onnx, torch, trees or own");
        }

        if (kind is not (ModelSpec.OwnKind or "torch") && kind is "onnx" != fields["path"] is not null)
        {
            problems.Add(
                fields["path"] ?? node,
                $"model: path {(kind is "onnx" ? "is missing; name the ONNX file" : "belongs to kind: onnx, torch or own; remove it")}"
            );
        }

        if (kind is "torch" != fields["module"] is not null)
        {
            problems.Add(
                fields["module"] ?? node,
                $"model: module {(kind is "torch" ? "is missing; name a module of the program" : "belongs to kind: torch; remove it")}"
            );
        }

        if (kind is not "mlp" && fields["hidden"] is { } hidden)
        {
            problems.Add(hidden, "model: hidden belongs to kind: mlp; remove it");
        }

        foreach (var key in s_ofOnnx.Where(key => kind is not "onnx" && fields[key] is not null))
        {
            problems.Add(fields[key] ?? node, $"model: {key} belongs to kind: onnx; remove it");
        }

        foreach (var key in s_ofTrees.Where(key => kind is not ModelSpec.TreesKind && fields[key] is not null))
        {
            // The loop takes only keys whose node is not null.
            problems.Add(fields[key]!, $"model: {key} belongs to kind: trees; remove it");
        }

        if (kind is not "onnx" && (kind is not "torch" || fields["path"] is null) && fields["newLastLayer"] is { } renewal)
        {
            problems.Add(renewal, "model: newLastLayer belongs to kind: onnx, or to kind: torch with a path; remove it");
        }

        var model = new ModelSpec
        {
            // Both names mean one layer. The name softmax would mislead in a job that predicts a number.
            Kind = kind is "linear" ? "softmax" : kind ?? "",
            Trees = fields.Whole("trees", 1, TreeSettings.MaxTrees),
            Depth = fields.Whole("depth", TreeSettings.MinDepth, TreeSettings.MaxDepth),
            Hidden = Sizes(fields, "hidden"),
            Input = fields["input"] is null ? null : Sizes(fields, "input"),
            Classes = fields.Whole("classes", 2, 1 << 20),
            Activation = fields.OneOf("activation", ["relu", "tanh", "sigmoid"]) ?? "relu",
            Module = fields.Text("module"),
            Freeze = [.. fields.Scalars("freeze").Select(pattern => pattern.Text)],
            TrainLast = fields.Whole("trainLast", 1),
            TrainingMode = fields.Value("trainingMode")?.Flag(),
            NewLastLayer = fields.Value("newLastLayer")?.Flag(),
            LastLayer = fields.OneOf("lastLayer", [LastLayers.Solved, LastLayers.Scaled]),
            Path = fields.Text("path") is { } path ? Paths.Resolve(fields.Scalar("path")!, path, folder, problems) : null,
        };
        return OwnModelReader.AddTo(model, fields);
    }

    public static RoundSpec Rounds(
        SpecMapping? node,
        ModelSpec? model,
        SpecProblems problems,
        PredictionKind predicts = PredictionKind.Class
    )
    {
        var basis = model is null ? new RoundSpec() : DefaultRounds(model, predicts);
        if (node is null)
        {
            return basis;
        }

        var fields = new Fields(node, "rounds", JobKeys.Rounds, problems);
        var (quorum, share) = Quorum(fields);
        return new()
        {
            Count = fields.Whole("count", 0) ?? basis.Count,
            EarlyStop = EarlyStopKey.Read(fields),
            WithHeldOut = fields.Whole("withHeldOut", 0) ?? 0,
            Quorum = quorum,
            QuorumShare = share,
            Eager = fields.Flag("eager"),
            Deadline = fields.Duration("deadline", s_longestWait) ?? basis.Deadline,
            Patience = fields.Duration("patience", s_longestWait) ?? basis.Patience,
            MaxFailures = fields.Whole("maxFailures", 0) ?? basis.MaxFailures,
            LargestValue = fields.Number("largestValue", value => value > 0, "a number above 0") ?? basis.LargestValue,
        };
    }

    private static RoundSpec DefaultRounds(ModelSpec model, PredictionKind predicts)
    {
        var rounds = new RoundSpec { Deadline = model.Method.DefaultDeadline };
        return model.Method switch
        {
            BoostedTrees => rounds with { Count = TreeSettings.RoundsOf(model) },
            SolvedLayer => rounds with { Count = LastLayers.RoundsOf(predicts), LargestValue = LastLayers.LargestSum },
            GradientDescent or OwnLoop or OnlyScoring => rounds,
        };
    }

    private static (int? Quorum, double? Share) Quorum(Fields fields)
    {
        if (fields.Is("quorum", All) || fields.Scalar("quorum") is not { } scalar)
        {
            return (null, null);
        }

        scalar.Text = scalar.Text.Replace(" ", "", StringComparison.Ordinal);
        if (
            scalar.Text.EndsWith('%')
            && double.TryParse(
                scalar.Text.AsSpan(0, scalar.Text.Length - 1),
                NumberStyles.AllowDecimalPoint,
                CultureInfo.InvariantCulture,
                out var percent
            )
            && percent is > 0 and <= 100
        )
        {
            return (null, percent / 100);
        }

        if (int.TryParse(Fields.Digits(scalar), NumberStyles.None, CultureInfo.InvariantCulture, out var count) && count >= 1)
        {
            return (count, null);
        }

        fields.Wrong(scalar, "quorum", "'all', a number of workers from 1, or a share such as 80%");
        return (null, null);
    }

    private static int[] Sizes(Fields fields, string key)
    {
        var sizes = fields.Numbers(key);
        if (sizes.Any(size => size is < 1 or > 1 << 20 || size != Math.Floor(size)))
        {
            fields.Wrong(fields[key]!, key, "whole numbers from 1 to 1048576");
            return [];
        }

        return [.. sizes.Select(size => (int)size)];
    }
}
