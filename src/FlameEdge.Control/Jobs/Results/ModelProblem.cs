namespace FlameEdge.Control.Jobs.Results;

/// <summary>Something about the models on live data that needs an operator. All fields but the text identify it.</summary>
/// <param name="Kind">One of the constants of this type.</param>
/// <param name="Text">What is wrong, and what to do.</param>
internal sealed record ModelProblem(string Kind, string? Job, string? Agent, string? Dataset, string Text)
{
    /// <summary>A monitor cannot use its model.</summary>
    public const string Unusable = "unusable-model";

    /// <summary>A gateway has refused the job's current version.</summary>
    public const string Refused = "refused-model";

    /// <summary>A trial has ended without a vote.</summary>
    public const string NoVote = "no-vote";
}
