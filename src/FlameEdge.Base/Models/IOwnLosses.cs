namespace FlameEdge.Models;

/// <summary>An engine to which a program can add losses.</summary>
internal interface IOwnLosses
{
    /// <summary>The names of the added losses.</summary>
    IReadOnlyCollection<string> LossNames { get; }
}
