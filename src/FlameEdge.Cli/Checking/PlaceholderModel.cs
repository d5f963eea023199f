using FlameEdge.Models;
using FlameEdge.Parameters;
using FlameEdge.Topology;

namespace FlameEdge.Cli.Checking;

/// <summary>A model of one value, with which an aggregator opens its channels and its optimizer. It cannot compute.</summary>
internal sealed class PlaceholderModel : ITrainer
{
    public ParameterLayout Layout { get; } = ParameterLayout.Of([("value", [1], ParameterKind.Trainable)]);

    /// <summary>The plan with a model that needs neither a file nor the shape of the rows. A job without a model stays as it is.</summary>
    public static JobPlan In(JobPlan plan)
    {
        var placeholder = new ModelSpec
        {
            Kind = "softmax",
            Input = [1],
            Classes = 2,
            IsOnlyScored = plan.Job.Model is { IsOnlyScored: true },
        };
        return plan.Job.Model is null ? plan : new(plan.Job with { Model = placeholder }, plan.Workers);
    }

    public void Initialize(ulong seed)
    {
        // Its value is always zero.
    }

    public void Load(ReadOnlySpan<float> parameters) => Layout.RequireLength(parameters);

    public void Save(Span<float> parameters) => parameters.Clear();

    public TrainingResult Train(Dataset data, ulong seed, CancellationToken cancellationToken) => throw new NotSupportedException();

    public EvaluationResult Evaluate(Dataset data, CancellationToken cancellationToken) => throw new NotSupportedException();

    public void Dispose()
    {
        // It holds nothing.
    }
}
