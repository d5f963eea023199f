using FlameEdge.JobFile.Reading;
using FlameEdge.Planning.Profiling;

namespace FlameEdge.Planning.Rules;

/// <summary>
/// Ends a run when its score stops improving. Trees then also learn from the last rows of each file, which were held out.
/// </summary>
internal sealed class EarlyStopRule : IPlanRule
{
    public void Apply(PlanDraft draft, DataProfile data, CancellationToken cancellationToken) =>
        draft.Outline = draft.Outline with
        {
            EarlyStop = JobOutline.EarlyStopOf(draft.Outline.Model),
            LearnsHeldOut =
                draft.Split.ScoresKnownMachines
                && draft.Outline.HeldOutFiles.Count == 0
                && !draft.Settings.ChoosesScoredRows
                && !draft.Settings.IsSet("topology", "rounds.count", $"rounds.{EarlyStopKey.Name}", "model.trees"),
        };
}
