namespace FlameEdge.Planning;

/// <summary>The parts of a <see cref="PlanRequest"/> that messages name.</summary>
internal enum RequestPart
{
    Label,
    Ignore,
    PredictNumber,
    Ahead,
    TimeColumn,
    Settings,
}
