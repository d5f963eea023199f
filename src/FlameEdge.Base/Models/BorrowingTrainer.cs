using System.Collections.Concurrent;
using FlameEdge.Parameters;

namespace FlameEdge.Models;

/// <summary>A trainer that holds only its parameters, and borrows an opened model to train or score them. Not thread-safe.</summary>
/// <remarks>
/// Gradient passes, corrections and exports need more than the parameters. The first such call opens a model that the trainer keeps.
/// </remarks>
/// <param name="sample">An opened model, which supplies the layout.</param>
/// <param name="idle">The models that are not in use.</param>
/// <param name="open">Opens another model.</param>
/// <param name="spare">Supplies the buffer of the parameters.</param>
internal sealed class BorrowingTrainer(ITrainer sample, ConcurrentStack<ITrainer> idle, Func<ITrainer> open, SpareValues spare)
    : ITrainer,
        IGradientSource,
        IGradientCorrection,
        IModelExporter,
        ISummingTrainer
{
    private ParameterSet? _values;
    private ITrainer? _own;
    private double? _rateFactor;

    public ParameterLayout Layout { get; } = sample.Layout;

    public string? Notice { get; } = sample.Notice;

    public string Extension { get; } = ((IModelExporter)sample).Extension;

    public IReadOnlyList<TapPoint> TapPoints => ((IGradientSource)Own).TapPoints;

    public ISumSolver? Solver { get; } = (sample as ISummingTrainer)?.Solver;

    private Span<float> Parameters => (_values ??= spare.Take(Layout)).Values;

    private ITrainer Own => _own ??= Loaded(open());

    public void Initialize(ulong seed) =>
        Use(model =>
        {
            model.Initialize(seed);
            return seed;
        });

    public void Load(ReadOnlySpan<float> parameters)
    {
        Layout.RequireLength(parameters);
        parameters.CopyTo(Parameters);
        _own?.Load(parameters);
    }

    public void Save(Span<float> parameters)
    {
        Layout.RequireLength(parameters);
        _own?.Save(Parameters);
        Parameters.CopyTo(parameters);
    }

    public void ScaleLearningRate(double factor)
    {
        _rateFactor = factor;
        _own?.ScaleLearningRate(factor);
    }

    public TrainingResult Train(Dataset data, ulong seed, CancellationToken cancellationToken) =>
        Use(model => model.Train(data, seed, cancellationToken));

    public void Sum(Dataset rows, Span<float> sums, CancellationToken cancellationToken)
    {
        var found = new float[sums.Length];
        Use(model =>
            {
                ((ISummingTrainer)model).Sum(rows, found, cancellationToken);
                return found;
            })
            .CopyTo(sums);
    }

    public EvaluationResult Evaluate(Dataset data, CancellationToken cancellationToken) =>
        Use(model => model.Evaluate(data, cancellationToken));

    public IGradientPass OpenPass(IReadOnlyList<string> taps) => ((IGradientSource)Own).OpenPass(taps);

    public void SetCorrection(ReadOnlySpan<float> correction) => ((IGradientCorrection)Own).SetCorrection(correction);

    public void Export(string path) => ((IModelExporter)Own).Export(path);

    /// <summary>Frees the parameters. The next use must load others first.</summary>
    public void Forget()
    {
        spare.Give(_values);
        _values = null;
    }

    public void Dispose() => _own?.Dispose();

    private ITrainer Loaded(ITrainer model)
    {
        model.Load(Parameters);
        if (_rateFactor is { } factor)
        {
            model.ScaleLearningRate(factor);
        }

        return model;
    }

    private T Use<T>(Func<ITrainer, T> work)
    {
        if (_own is not null)
        {
            return work(_own);
        }

        var model = idle.TryPop(out var free) ? free : open();
        try
        {
            var result = work(Loaded(model));
            model.Save(Parameters);
            return result;
        }
        finally
        {
            idle.Push(model);
        }
    }
}
