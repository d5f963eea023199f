using System.Diagnostics.CodeAnalysis;
using System.Runtime.CompilerServices;
using FlameEdge.Collaborative.Roles;
using FlameEdge.Collaborative.Streams;
using FlameEdge.FromCode;
using FlameEdge.Models;
using Microsoft.Extensions.DependencyInjection;

namespace FlameEdge;

/// <content>Gives the agents of a host rows from its code.</content>
public sealed partial class FlameEdgeBuilder
{
    /// <summary>
    /// Gives the agents of this host a table that your code reads, such as the result of a query. Jobs refer to it by name, like a
    /// dataset in a file. Each run of a job reads it anew.
    /// </summary>
    /// <typeparam name="TRow">
    /// A type with a public property for each column, or a dictionary of values by column name. Values are as for
    /// <see cref="FlameEdgeModel.Predict(IReadOnlyDictionary{string, object})"/>.
    /// </typeparam>
    /// <param name="name">The dataset's name: 1 to 36 characters of a-z, 0-9 and dashes.</param>
    /// <param name="label">The column to predict. It holds classes, or measured values for a job with <c>predict: number</c>.</param>
    /// <param name="rows">
    /// Returns all rows, oldest first. Its services have a scope of their own, which ends after the last row. Its token is cancelled when
    /// the worker stops.
    /// </param>
    /// <param name="configure">Chooses the columns.</param>
    /// <exception cref="ArgumentException">The name is taken or not valid, or an option is not valid.</exception>
    public FlameEdgeBuilder AddRows<[DynamicallyAccessedMembers(RecordRows.Members)] TRow>(
        string name,
        string label,
        Func<IServiceProvider, CancellationToken, IAsyncEnumerable<TRow>> rows,
        Action<RowsOptions>? configure = null
    )
    {
        ArgumentNullException.ThrowIfNull(rows);
        if (!_parts.IsTooLate())
        {
            _parts.Datasets.AddRows(name, label, token => InScopeAsync(rows, token), configure);
        }

        return this;
    }

    /// <summary>
    /// Gives the agents of this host arrays that your code reads, with numbered classes. Jobs refer to them by name, and each run reads
    /// them anew. For a table, use <see cref="AddRows"/>, whose model has the names of columns and classes.
    /// </summary>
    /// <param name="name">The dataset's name: 1 to 36 characters of a-z, 0-9 and dashes.</param>
    /// <param name="rows">
    /// Returns the method that reads the rows. That method starts on the thread pool, and its token is cancelled when the worker stops. The
    /// services have a scope of their own, which ends when it returns.
    /// </param>
    public FlameEdgeBuilder AddDataset(string name, Func<IServiceProvider, Func<CancellationToken, Task<Dataset>>> rows)
    {
        ArgumentNullException.ThrowIfNull(rows);
        if (!_parts.IsTooLate())
        {
            _parts.Datasets.AddArrays(name, FetchAsync);
        }

        return this;

        async Task<Dataset> FetchAsync(CancellationToken cancellationToken)
        {
            await using var scope = _parts.Services.CreateAsyncScope();
            return await rows(scope.ServiceProvider)(cancellationToken);
        }
    }

    /// <summary>Gives the role <c>site</c> of Canoe the rows that your code reads.</summary>
    /// <param name="rows">Returns the source of the rows. Its services have a scope of their own, which ends with the site.</param>
    public FlameEdgeBuilder AddSite(Func<IServiceProvider, IBatchSource> rows)
    {
        ArgumentNullException.ThrowIfNull(rows);
        Roles.Add("site", context =>
        {
            var scope = _parts.Services.CreateAsyncScope();
            return new ScopedRole(scope, new SiteRole(context, (_, _) => Task.FromResult(rows(scope.ServiceProvider))));
        });
        return this;
    }

    private async IAsyncEnumerable<TRow> InScopeAsync<TRow>(
        Func<IServiceProvider, CancellationToken, IAsyncEnumerable<TRow>> rows,
        [EnumeratorCancellation] CancellationToken cancellationToken
    )
    {
        await using var scope = _parts.Services.CreateAsyncScope();
        await foreach (var row in rows(scope.ServiceProvider, cancellationToken).WithCancellation(cancellationToken))
        {
            yield return row;
        }
    }
}
