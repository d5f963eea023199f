namespace FlameEdge.Control.Fleet;

/// <summary>
/// The names of the agents and jobs that a controller knows. Some brokers do not send retained messages to wildcard subscriptions, so
/// clients need these names. The controller answers the question <c>listing</c> with as many of these messages as it needs.
/// </summary>
internal sealed record FleetListing
{
    private const int NamesPerPage = 64;

    /// <summary>Names of agents, lost ones too.</summary>
    public required IReadOnlyList<string> Agents { get; init; }

    /// <summary>Names of jobs, finished ones too.</summary>
    public required IReadOnlyList<string> Jobs { get; init; }

    /// <summary>Agents that the controller counts as lost.</summary>
    public IReadOnlyList<string>? Lost { get; init; }

    /// <summary>Agents that get no new work.</summary>
    public IReadOnlyList<string>? Drained { get; init; }

    /// <summary>The answer to the question <c>retired-config</c>, on the first page. Missing otherwise.</summary>
    public RetiredConfig? Retired { get; init; }

    /// <summary>Splits all names into pages, and marks the lost agents.</summary>
    public static IEnumerable<FleetListing> Pages(IEnumerable<string> agents, IEnumerable<string> jobs, Func<string, bool> isLost)
    {
        var names = agents
            .Select(name => (Name: name, IsAgent: true))
            .Concat(jobs.Select(name => (Name: name, IsAgent: false)))
            .Chunk(NamesPerPage)
            .DefaultIfEmpty([]);
        return names.Select(page => new FleetListing
        {
            Agents = [.. page.Where(entry => entry.IsAgent).Select(entry => entry.Name)],
            Jobs = [.. page.Where(entry => !entry.IsAgent).Select(entry => entry.Name)],
            Lost = page.Where(entry => entry.IsAgent && isLost(entry.Name)).Select(entry => entry.Name).ToList() is { Count: > 0 } lost
                ? lost
                : null,
        });
    }
}
