using System.Collections.Concurrent;
using FlameEdge.Topology;

namespace FlameEdge.Models;

/// <summary>
/// Shares a few opened models among the trainers of one process, because an opened model needs far more memory than its values.
/// </summary>
/// <remarks>Thread-safe. It has as many models of a kind as have been in use at the same time.</remarks>
internal sealed class SharedModels : IDisposable
{
    private readonly ConcurrentDictionary<(ModelSpec, TrainingSpec, string Shape, int Outputs), ConcurrentStack<ITrainer>> _idle = new();

    /// <summary>The buffers of trainers that wait.</summary>
    public SpareValues Spare { get; } = new();

    /// <summary>Returns a trainer that borrows a model for each use. If models cannot be shared, the trainer gets its own model.</summary>
    /// <param name="open">Opens such a model. Between two uses it must remember nothing but its parameters.</param>
    public ITrainer Open(ModelSpec model, Dataset rows, TrainingSpec training, Func<ITrainer> open)
    {
        var idle = _idle.GetOrAdd((model, training, string.Join(' ', rows.SampleShape), rows.ClassCount), static _ => new());
        var sample = idle.TryPop(out var known) ? known : open();

        // With a proximal term, a model also keeps the parameters that were loaded into it.
        if (sample is not (IGradientSource and IGradientCorrection and IModelExporter) || training.Proximal != 0)
        {
            return sample;
        }

        var borrower = new BorrowingTrainer(sample, idle, open, Spare);
        idle.Push(sample);
        return borrower;
    }

    /// <summary>Closes the models. Call it when no trainer is in use.</summary>
    public void Dispose()
    {
        foreach (var model in _idle.Values.SelectMany(static idle => idle))
        {
            model.Dispose();
        }

        _idle.Clear();
    }
}
