using FlameEdge.Diagnostics;
using FlameEdge.Topology;

namespace FlameEdge.Federated.Selection;

/// <summary>Wraps a selector that the user's program has added. Its errors are reported under its name.</summary>
internal sealed class OwnSelector : ISelector
{
    private readonly OwnKind _kind;
    private readonly ISelector _selector;

    /// <exception cref="UserCodeException">The user's code fails to create the selector.</exception>
    /// <exception cref="TopologyException">This program has no such selector.</exception>
    public OwnSelector(OwnKind kind, ulong seed)
    {
        _kind = kind;
        var create = kind.Factory<Func<KindSettings, ulong, ISelector>>();
        try
        {
            _selector = create(kind.Settings, seed);
        }
        catch (Exception error) when (error is not OutOfMemoryException)
        {
            throw kind.Failed(error);
        }
    }

    /// <inheritdoc/>
    /// <exception cref="UserCodeException">The program's code fails, or chooses workers that it cannot choose.</exception>
    public IReadOnlyList<Candidate> Select(int round, IReadOnlyList<Candidate> candidates)
    {
        IReadOnlyList<Candidate> chosen;
        try
        {
            chosen = [.. _selector.Select(round, candidates)];
        }
        catch (Exception error) when (error is not OutOfMemoryException)
        {
            throw _kind.Failed(error);
        }

        var left = candidates.Select(static candidate => candidate.Worker).ToHashSet();
        return chosen.FirstOrDefault(candidate => !left.Remove(candidate.Worker)) is { } odd
            ? throw _kind.Failed(
                candidates.Any(candidate => candidate.Worker == odd.Worker)
                    ? $"chose {odd.Worker} twice"
                    : $"chose {odd.Worker}, who is not among the candidates"
            )
            : chosen;
    }
}
