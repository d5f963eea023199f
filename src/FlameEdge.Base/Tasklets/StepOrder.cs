namespace FlameEdge.Tasklets;

/// <summary>Checks that a role's steps run in their order. A user's role may remove or replace any step.</summary>
internal static class StepOrder
{
    /// <summary>Returns what an earlier step has made.</summary>
    /// <exception cref="InvalidOperationException">That step has not run.</exception>
    public static T After<T>(string step, T? made)
        where T : class => made ?? throw new InvalidOperationException($"the step '{step}' has not run, and a later step needs its result");
}
