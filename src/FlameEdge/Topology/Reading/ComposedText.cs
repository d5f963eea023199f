namespace FlameEdge.Topology.Reading;

/// <summary>Names in Unicode's composed form (NFC), in which they are compared.</summary>
internal static class ComposedText
{
    /// <summary>The composed form of a text.</summary>
    public static string Of(string text) => text.Normalize();
}
