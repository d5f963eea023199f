namespace FlameEdge.Methods;

/// <summary>An engine trains the model with mini-batch gradient steps.</summary>
internal sealed class GradientDescent : LearningMethod;
