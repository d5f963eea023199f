using FlameEdge.Collaborative.Stored;

namespace FlameEdge.Collaborative.Bench.Making;

/// <summary>The rows of one site, disjoint from every other site's and from every test row.</summary>
/// <param name="Classes">Classes of the site before any change.</param>
/// <param name="Before">Rows by class for what was learned before the change.</param>
/// <param name="After">Rows by class for what comes after it.</param>
/// <param name="Test">The test rows, ascending; null if the site uses those of site 0.</param>
internal sealed record SitePool(
    IReadOnlyList<int> Classes,
    IReadOnlyList<int[]> Before,
    IReadOnlyList<int[]> After,
    IReadOnlyList<int>? Test
);

/// <summary>The class roles and the sites' rows for one seed of a dataset.</summary>
internal sealed record SeedPools(StreamRoles Roles, IReadOnlyList<SitePool> Sites);
