namespace FlameEdge.Live;

/// <summary>The fixed limit of a field.</summary>
/// <param name="Field">The field.</param>
/// <param name="Above">A higher reading raises an alarm. Missing if there is no such limit.</param>
/// <param name="Below">A lower reading raises an alarm. Missing if there is no such limit.</param>
public sealed record LiveLimit(string Field, double? Above = null, double? Below = null);
