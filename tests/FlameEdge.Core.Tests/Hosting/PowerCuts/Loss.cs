namespace FlameEdge.Tests.Hosting.PowerCuts;

/// <summary>What a power cut does to writes that were not flushed.</summary>
internal enum Loss
{
    Dropped,
    KeptInPart,
    Zeroed,
}
