namespace FlameEdge.Topology;

/// <summary>Reads the training settings of a job, and a role's settings that override them.</summary>
internal static class TrainingReader
{
    private const string All = "all";
    private static readonly string[] s_losses = ["cross-entropy", "binary-cross-entropy", "mean-squared", "huber"];
    private static readonly string[] s_optimizers = ["sgd", "adam", "adamw"];

    /// <summary>The names of the built-in losses, in the order of <see cref="LossKind"/>.</summary>
    public static IReadOnlyList<string> Losses => s_losses;

    /// <summary>The defaults for what a job predicts.</summary>
    public static TrainingSpec Of(PredictionKind kind)
    {
        var ofValues = new TrainingSpec { PredictsNumbers = true, Predicts = kind };
        return kind switch
        {
            // A faulty reading has less effect with this loss than with squared error.
            PredictionKind.Number => ofValues with { Loss = LossKind.Huber, HuberDelta = 0.1 },
            PredictionKind.Input => ofValues with { Loss = LossKind.MeanSquared },
            PredictionKind.Classes => ofValues with { Loss = LossKind.BinaryCrossEntropy },
            _ => new(),
        };
    }

    /// <param name="node">The settings; null for those of <paramref name="basis"/>.</param>
    /// <param name="basis">The values for keys that are absent.</param>
    /// <param name="element">The element's name in messages.</param>
    /// <param name="problems">Receives faults.</param>
    /// <param name="isWhole">True if these are all settings. Then a setting without effect is reported.</param>
    /// <param name="kinds">The program's custom engines and losses; null for settings that were checked before.</param>
    public static TrainingSpec Training(
        SpecMapping? node,
        TrainingSpec basis,
        string element,
        SpecProblems problems,
        bool isWhole = false,
        KindCatalog? kinds = null
    )
    {
        if (node is null)
        {
            return basis;
        }

        var fields = new Fields(node, element, JobKeys.Training, problems);
        var runtime = Runtime(fields, kinds);
        var loss = Loss(fields, kinds);
        var builtIn = Array.IndexOf(s_losses, loss);
        var training = new TrainingSpec
        {
            Runtime = runtime ?? basis.Runtime,
            PredictsNumbers = basis.PredictsNumbers,
            Predicts = basis.Predicts,
            Loss = builtIn >= 0 ? (LossKind)builtIn : basis.Loss,
            OwnLoss = builtIn >= 0 ? null : loss ?? basis.OwnLoss,
            HuberDelta = fields.Number("huberDelta", value => value > 0, "a number above 0") ?? basis.HuberDelta,
            Optimizer = fields.OneOf("optimizer", s_optimizers) is { } optimizer
                ? (OptimizerKind)Array.IndexOf(s_optimizers, optimizer)
                : basis.Optimizer,
            Nesterov = fields["nesterov"] is null ? basis.Nesterov : fields.Flag("nesterov"),
            Beta1 = fields.Number("beta1", value => value is >= 0 and < 1, "a number from 0 to below 1") ?? basis.Beta1,
            Beta2 = fields.Number("beta2", value => value is >= 0 and < 1, "a number from 0 to below 1") ?? basis.Beta2,
            Epsilon = fields.Number("epsilon", value => value > 0, "a number above 0") ?? basis.Epsilon,
            ClipNorm = fields.Number("clipNorm", value => value > 0, "a number above 0") ?? basis.ClipNorm,
            Proximal = fields.Number("proximal", value => value >= 0, "a number of at least 0") ?? basis.Proximal,
            LearningRate = fields.Number("learningRate", value => value > 0, "a number above 0") ?? basis.LearningRate,
            LearningRateDecay = Decay(fields) ?? basis.LearningRateDecay,
            Momentum = fields.Number("momentum", value => value is >= 0 and < 1, "a number from 0 to below 1") ?? basis.Momentum,
            WeightDecay = fields.Number("weightDecay", value => value >= 0, "a number of at least 0") ?? basis.WeightDecay,
            Epochs = fields.Whole("epochs", 1) ?? basis.Epochs,
            Steps = fields.Whole("steps", 1) ?? basis.Steps,
            BatchSize = fields.Is("batchSize", All) ? null : fields.Whole("batchSize", 1) ?? basis.BatchSize,
            Threads = fields.Whole("threads", 1, 1024) ?? basis.Threads,
        };
        TrainingChecks.Check(fields, training, isWhole);
        return training;
    }

    /// <summary>Applies a role's settings on top of <paramref name="basis"/>.</summary>
    public static TrainingSpec Above(TrainingSpec basis, IReadOnlyDictionary<string, string> settings)
    {
        var position = new SpecPosition("settings");
        var ours = settings
            .Where(setting => JobKeys.Training.Contains(setting.Key))
            .Select(setting => new SpecEntry(new(position, setting.Key), new SpecScalar(position, setting.Value)));
        return Training(new SpecMapping(position, ours), basis, "settings", new());
    }

    private static LearningRateDecay? Decay(Fields fields) =>
        fields.Is("learningRateDecay", LearningRateDecay.Cosine) ? new(Factor: null)
        : fields.Number("learningRateDecay", value => value is > 0 and <= 1, "cosine, or a factor above 0 and at most 1") is { } factor
            ? new(factor)
        : null;

    private static string? Loss(Fields fields, KindCatalog? kinds)
    {
        string[] known = [.. s_losses, .. kinds?.Names(BuiltInKinds.Loss) ?? []];
        if (
            fields["loss"] is not SpecScalar { IsNull: false } word
            || !SafeName.IsSafe(word.Text)
            || known.Contains(word.Text)
            || (kinds is not null && OwnLosses.LookalikeOf(word.Text) is not null)
        )
        {
            return fields.OneOf("loss", known);
        }

        if (kinds is null || BuiltInKinds.OwnOf(BuiltInKinds.Loss, word, fields.Element, kinds, fields.Problems) is not null)
        {
            return word.Text;
        }

        fields.Report(
            word,
            "loss",
            $"unknown loss '{word.Text}'; use {string.Join(", ", known)}{fields.Problems.Hint(word.Text, known)}, "
                + $"or {OwnLosses.HowToRegister(word.Text)}"
        );
        return null;
    }

    private static string? Runtime(Fields fields, KindCatalog? kinds) =>
        kinds is null || BuiltInKinds.OwnOf(BuiltInKinds.Runtime, fields["runtime"], fields.Element, kinds, fields.Problems) is not null
            ? fields.Text("runtime")
            : fields.OneOf("runtime", [.. BuiltInKinds.Of(BuiltInKinds.Runtime), .. kinds.Names(BuiltInKinds.Runtime)]);
}
