using FlameEdge.Models;
using FlameEdge.Topology;

namespace FlameEdge.Cli.Checking;

/// <summary>Takes the place of an engine where a dry run cannot open the job's model, or has opened it already.</summary>
/// <param name="name">The name of the engine that it replaces.</param>
/// <param name="opening">Called before a model is opened. It may end the worker with an exception.</param>
internal sealed class PlaceholderEngine(string name, Action? opening = null) : IEngine
{
    public string Name => name;

    public string Version => string.Empty;

    public ITrainer Open(ModelSpec model, IReadOnlyList<int> sampleShape, int classCount, TrainingSpec training)
    {
        opening?.Invoke();
        return new PlaceholderModel();
    }
}
