using FlameEdge.Collaborative.Networks;

namespace FlameEdge.Collaborative.Bench;

/// <summary>Copies a randomly initialised network to an engine, with the same layers, weights, momentum and weight decay.</summary>
internal delegate ISiteModel SiteEngine(DenseNetwork drawn);
