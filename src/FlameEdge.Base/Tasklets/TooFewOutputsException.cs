using FlameEdge.Diagnostics;

namespace FlameEdge.Tasklets;

/// <summary>The cause of a <see cref="ModelMismatchException"/> if a network has fewer outputs than there are classes.</summary>
/// <param name="file">The network's name in messages.</param>
/// <param name="outputs">The number of its outputs.</param>
internal sealed class TooFewOutputsException(string file, int outputs) : Exception($"{file} has only {outputs} outputs")
{
    /// <summary>The error that names the first class without an output. An engine does not know the names.</summary>
    /// <param name="classes">All classes, in the order of the outputs.</param>
    public ModelMismatchException For(IReadOnlyList<string> classes) =>
        new($"{file} has no output for the class '{classes[outputs]}'; give its last layer {classes.Count} outputs or more");
}
