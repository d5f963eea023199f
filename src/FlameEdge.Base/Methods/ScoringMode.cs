namespace FlameEdge.Methods;

/// <summary>When a model is scored, and by whom.</summary>
internal enum ScoringMode
{
    /// <summary>The aggregator or the trainers score the model of each round.</summary>
    EachRound,

    /// <summary>Only the model of the last round is complete, so earlier ones may have no score.</summary>
    AtTheEnd,

    /// <summary>The user's code chooses the rows and the numbers of each score. The aggregator scores nothing.</summary>
    ByUserCode,
}
