namespace FlameEdge.Mqtt.Access;

/// <summary>The rights at a running broker, as its administrator reads and changes them.</summary>
internal interface IAccessStore : IAsyncDisposable
{
    /// <summary>A note for people about the effect on clients whose rights change; null if there is no effect.</summary>
    string? Notice { get; }

    /// <summary>Reads the rights of this fleet's users: the listed ones, and those that FlameEdge created earlier.</summary>
    /// <param name="list">The rights that are wanted.</param>
    Task<IReadOnlyList<HeldAccess>> ReadAsync(AccessList list, CancellationToken cancellationToken);

    /// <summary>Creates missing users, and gives each user exactly these rights.</summary>
    /// <returns>The refused requests, one line each.</returns>
    Task<IReadOnlyList<string>> GiveAsync(IReadOnlyList<UserAccess> users, CancellationToken cancellationToken);

    /// <summary>Deletes users with all their rights.</summary>
    /// <returns>The refused requests, one line each.</returns>
    Task<IReadOnlyList<string>> DeleteAsync(IReadOnlyList<string> users, CancellationToken cancellationToken);
}
