namespace FlameEdge.Methods;

/// <summary>A fixed network whose last layer is solved from sums of its features: <c>lastLayer: solved</c>.</summary>
internal sealed class SolvedLayer : LearningMethod
{
    // A score runs the network on the held-out rows, which are usually a quarter of those that a round has.
    private const int ScoresPerRound = 4;

    public override ScoringMode Scoring => ScoringMode.AtTheEnd;

    public override bool NeedsEveryRound => true;

    public override bool ReadsRowsOnce => true;

    // The layer treats all classes as equally likely.
    public override bool LearnsClassPriors => false;

    // In the first round, a gateway runs the network on all its rows.
    public override TimeSpan DefaultDeadline => TimeSpan.FromHours(1);

    public override TimeSpan TimeToScore(TimeSpan deadline) => deadline / ScoresPerRound;
}
