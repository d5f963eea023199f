using FlameEdge.Diagnostics;
using FlameEdge.Federated.Agreement;
using FlameEdge.Federated.HeldOut;
using FlameEdge.Models;
using FlameEdge.Models.Loops;
using FlameEdge.Models.Modules;
using FlameEdge.Parameters;
using FlameEdge.Tasklets;
using FlameEdge.Topology;

namespace FlameEdge.Federated;

/// <summary>Opens the model of a top aggregator, and makes the values that a new run starts from.</summary>
internal static class TopModel
{
    /// <summary>Opens the job's model, and loads the rows that score it. The rows are null if the aggregator has none.</summary>
    /// <exception cref="TopologyException">The job names no model, or the model's shape is unknown.</exception>
    public static async Task<(ITrainer Trainer, Dataset? Evaluation)> OpenAsync(RoleContext context, CancellationToken cancellationToken)
    {
        var spec = context.Job.Model
            ?? throw new TopologyException(
                $"job '{context.Job.Name}' names no model: add a section 'model', such as: model: {{ kind: softmax }}"
            );
        if (spec.IsOnlyWeights)
        {
            return (OwnModel.Open(spec), null);
        }

        var evaluation = await EvaluationData.LoadAsync(context, cancellationToken);
        var shape = spec.Input ?? evaluation?.SampleShape ?? context.Description?.SampleShape;
        var classes = spec.Classes ?? evaluation?.ClassCount ?? context.Description?.Count;
        return shape is not null && classes is not null
            ? (Features.OpenModel(context, spec, shape, classes.Value, context.Training), evaluation)
            : throw new TopologyException(
                $"{context.Worker.Id} does not know the model's shape: "
                    + $"{(HeldScores.IsSecret(context.Job) ? "" : "write holdOut: 20% in a dataset, ")}name an 'evaluation' dataset, "
                    + $"or give model.input{(spec.Classes is null ? " and model.classes" : "")}"
            );
    }

    /// <summary>The first values of a run: those of the last run's model if it can be used, else from the seed.</summary>
    /// <param name="travel">The layout in which the model is sent. It begins with the model's own values.</param>
    public static ParameterSet First(RoleContext context, ITrainer opened, ParameterLayout travel)
    {
        var first = new ParameterSet(travel);
        var values = first.Values[..opened.Layout.Length];
        opened.Initialize(context.Job.Seed);
        opened.Save(values);
        if (context.Start?.CopyTo(context.Job, context.Description, opened.Layout, values) is { } why)
        {
            StartDoubts.Note(context, $"the model of the last run cannot be used: {why}");
        }

        return first;
    }

    /// <summary>Gives a run's result to its model, and returns what writes that as a file; null if nothing does.</summary>
    public static IModelExporter? ExporterOf(JobSpec job, ITrainer trainer, ParameterSet result)
    {
        if (trainer is OwnModel own)
        {
            own.Share(result.Memory);
            return own;
        }

        trainer.Load(result.Values);
        return ModuleModel.ExporterOf(job.Model, trainer, result);
    }
}
