using FlameEdge.Topology;

namespace FlameEdge.Collaborative.Results;

/// <summary>An observer of a job that stores the models of its sites.</summary>
internal interface ISiteResults
{
    /// <summary>Stores a site's model. Returns a line with the file's place, or why there is no file. Null if it stores nothing.</summary>
    /// <exception cref="Diagnostics.StateException">The file cannot be written.</exception>
    string? Store(WorkerId worker, SiteResult result);
}
