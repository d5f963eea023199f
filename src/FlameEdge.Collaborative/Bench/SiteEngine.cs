using System.ComponentModel;
using FlameEdge.Collaborative.Networks;

namespace FlameEdge.Collaborative.Bench;

/// <summary>Copies a randomly initialised network to an engine, with the same layers, weights, momentum and weight decay.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public delegate ISiteModel SiteEngine(DenseNetwork drawn);
