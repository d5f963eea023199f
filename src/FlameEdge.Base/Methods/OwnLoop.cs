namespace FlameEdge.Methods;

/// <summary>The user's own training loop, in place of an engine: <c>kind: own</c>.</summary>
/// <param name="trainer">The name of the loop.</param>
/// <param name="settings">The settings of the loop as JSON; null for none.</param>
internal sealed class OwnLoop(string? trainer, string? settings) : LearningMethod
{
    public override ScoringMode Scoring => ScoringMode.ByUserCode;

    public override bool RunsUserCode => true;

    // The loop may weigh the classes itself.
    public override bool LearnsClassPriors => false;

    // An epoch of a user's network often takes minutes.
    public override TimeSpan DefaultDeadline => TimeSpan.FromMinutes(10);

    public override string Fingerprint => $"trainer={trainer}|settings={settings}";

    // A loop may need as long for a score as for a round.
    public override TimeSpan TimeToScore(TimeSpan deadline) => deadline;
}
