using FlameEdge.Collaborative.Results;
using FlameEdge.Models.Description;
using FlameEdge.Topology;

namespace FlameEdge.Running;

/// <summary>What a Canoe site has left in the folder of a run.</summary>
/// <param name="Description">The site's columns and classes; null if its rows have no description.</param>
/// <param name="ModelFile">The name of the model's file in the site's folder; null if it has none.</param>
internal sealed record EndedSite(WorkerId Worker, SiteSummary Summary, DataDescription? Description, string? ModelFile);
