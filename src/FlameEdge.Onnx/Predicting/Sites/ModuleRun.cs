using FlameEdge.Models.Modules;

namespace FlameEdge.Onnx.Predicting.Sites;

/// <summary>A run of a user's module that a site's graph needs.</summary>
/// <param name="Part">Its place and its result.</param>
/// <param name="Parameters">The values of the module's layout.</param>
internal sealed record ModuleRun(ModulePart Part, float[] Parameters);
