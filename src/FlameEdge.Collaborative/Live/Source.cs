namespace FlameEdge.Collaborative.Live;

/// <summary>The three models that classify each row of a live site.</summary>
internal enum Source
{
    /// <summary>The site's own network, with its borrowed specialists.</summary>
    Own,

    /// <summary>A neighbour's model from similar conditions.</summary>
    Borrowed,

    /// <summary>An earlier state of the site's own network, from similar conditions.</summary>
    Past,
}
