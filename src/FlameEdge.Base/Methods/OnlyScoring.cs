namespace FlameEdge.Methods;

/// <summary>The job scores its model file and learns nothing: <c>rounds.count: 0</c>.</summary>
internal sealed class OnlyScoring : LearningMethod
{
    public override bool Learns => false;

    public override string Fingerprint => "onlyScored";
}
