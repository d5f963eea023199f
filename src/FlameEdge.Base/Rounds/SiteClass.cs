namespace FlameEdge.Telemetry;

/// <summary>A live site's knowledge of one class.</summary>
/// <param name="Name">Name of the class.</param>
/// <param name="Rows">The site's labelled rows of this class.</param>
public sealed record SiteClass(string Name, int Rows)
{
    /// <summary><c>true</c> if the site can send a specialist for the class.</summary>
    public bool? CanHelp { get; init; }

    /// <summary>The rows that the site needs to help. Missing if it has none, or enough.</summary>
    public int? HelpsFrom { get; init; }

    /// <summary>The agent whose specialist the site has borrowed.</summary>
    public string? From { get; init; }

    /// <summary>Size of that specialist's packet, if it is a relative one.</summary>
    public int? Bytes { get; init; }
}
