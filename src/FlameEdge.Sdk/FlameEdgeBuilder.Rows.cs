using FlameEdge.Collaborative.Roles;
using FlameEdge.Collaborative.Streams;
using FlameEdge.Models;

namespace FlameEdge;

/// <content>Gives the agents of a host rows from its code.</content>
public sealed partial class FlameEdgeBuilder
{
    /// <summary>Gives the agents of this host a dataset that your code reads. Jobs refer to it by name, like a dataset in a file.</summary>
    /// <param name="name">The dataset's name: 1 to 36 characters of a-z, 0-9 and dashes.</param>
    /// <param name="rows">
    /// Returns the method that reads the rows. That method starts on the thread pool, and its token is cancelled when the worker stops.
    /// </param>
    public FlameEdgeBuilder AddDataset(string name, Func<IServiceProvider, Func<CancellationToken, Task<Dataset>>> rows)
    {
        ArgumentNullException.ThrowIfNull(rows);
        _parts.Datasets.Add(name, rows);
        return this;
    }

    /// <summary>Gives the role <c>site</c> of Canoe the rows that your code reads.</summary>
    /// <param name="rows">Returns the source of the rows.</param>
    public FlameEdgeBuilder AddSite(Func<IServiceProvider, IBatchSource> rows)
    {
        ArgumentNullException.ThrowIfNull(rows);
        Roles.Add("site", context => new SiteRole(context, (_, _) => Task.FromResult(rows(_parts.Services))));
        return this;
    }
}
