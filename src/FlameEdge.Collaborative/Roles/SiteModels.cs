using FlameEdge.Collaborative.Networks;
using FlameEdge.Collaborative.Packets;
using FlameEdge.Collaborative.Streams;
using FlameEdge.Diagnostics;
using FlameEdge.Models;
using FlameEdge.Models.Declared;
using FlameEdge.Tasklets;
using FlameEdge.Topology;

namespace FlameEdge.Collaborative.Roles;

/// <summary>
/// Opens a site's own network as the job describes it. All sites of a job start with the same parameters, so that aligned deltas fit.
/// </summary>
internal static class SiteModels
{
    private const double Momentum = 0.9;

    /// <summary>
    /// Opens a plain C# network for softmax and mlp. Uses an engine if the job names a runtime, and for all other models.
    /// </summary>
    /// <exception cref="TopologyException">The job names no model, or one that a site cannot have.</exception>
    public static ISiteModel Open(RoleContext context, IBatchSource source)
    {
        var model = context.Job.Model
            ?? throw new TopologyException(
                $"job '{context.Job.Name}' names no model: add a section 'model', such as: model: {{ kind: mlp, hidden: [64, 32] }}"
            );
        if (model.IsPatched && source is not ValueBatches)
        {
            return Own(context, model, source);
        }

        if (!DeclaredModel.IsDeclared(model) || model.Activation != "relu")
        {
            throw new TopologyException(
                $"a Canoe site cannot have a model of kind '{model.Kind}' with {model.Activation}: "
                    + "use kind mlp, softmax or lenet with relu, or cnn, onnx or torch"
            );
        }

        if (source is ValueBatches && (model.Kind != "mlp" || context.Training.Runtime is not null))
        {
            throw new TopologyException(
                $"job '{context.Job.Name}' predicts a value, which needs a model of kind mlp without a runtime, "
                    + $"not {model.Kind}{(context.Training.Runtime is { } runtime ? $" on {runtime}" : "")}"
            );
        }

        return model.Kind == "lenet" || context.Training.Runtime is not null
            ? OnEngine(context, model, source)
            : DenseNetwork.Drawn(
                context.Job.Seed,
                [
                    source.SampleShape.Aggregate(1, (product, size) => product * size),
                    .. model.Hidden,
                    source is ValueBatches ? 1 : source.Classes.Count,
                ],
                weightDecay: (float)context.Training.WeightDecay
            );
    }

    private static ISiteModel Own(RoleContext context, ModelSpec model, IBatchSource source)
    {
        var trainer = OpenTrainer();
        try
        {
            var features = source.SampleShape.Aggregate(1, static (product, size) => product * size);
            if (DenseFile.Of(trainer, features, source.Classes.Count, (float)context.Training.WeightDecay) is { } dense)
            {
                return dense;
            }

            var file = model.Path is { } path ? PacketWriter.ContentHash(model.Folder.ReadAllBytes(path)) : 0;
            var network = new OwnNetwork(trainer, OpenTrainer, source.SampleShape, source.Classes.Count) { FileHash = file };
            trainer = null;
            return network;
        }
        finally
        {
            trainer?.Dispose();
        }

        ITrainer OpenTrainer()
        {
            var opened = context.OpenModel(model, source.SampleShape, source.Classes.Count, OwnNetwork.TrainingOf(context.Training));
            opened.Initialize(context.Job.Seed);
            return opened;
        }
    }

    private static TrainerModel OnEngine(RoleContext context, ModelSpec model, IBatchSource source)
    {
        var rate = CanoeTerms.SettingsOf(context.Job.Canoe).LearningRate;
        var training = context.Training with
        {
            Optimizer = OptimizerKind.Sgd,
            LearningRate = rate,
            Momentum = Momentum,
            Loss = LossKind.CrossEntropy,
        };
        var trainer = context.OpenModel(model, source.SampleShape, source.Classes.Count, training);
        trainer.Initialize(context.Job.Seed);
        return TrainerModel.Of(trainer, DeclaredModel.Of(model, source.SampleShape, source.Classes.Count), rate);
    }
}
