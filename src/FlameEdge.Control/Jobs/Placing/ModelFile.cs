namespace FlameEdge.Control.Jobs.Placing;

/// <summary>What the controller knows of a job's model file. The default stands for a job without one.</summary>
/// <param name="IsLearnedWhole">True if only agents that support <see cref="WholeFiles"/> train it.</param>
/// <param name="Bytes">Its size; 0 if that is not known.</param>
internal readonly record struct ModelFile(bool IsLearnedWhole, long Bytes);
