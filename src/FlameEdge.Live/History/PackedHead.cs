namespace FlameEdge.Live.History;

/// <summary>The start of a history's document of bytes: a mark, the format version, and the hash of the names of its values.</summary>
/// <remarks>Releases up to 0.5.0 wrote JSON, which never begins with this mark.</remarks>
internal static class PackedHead
{
    public const int Bytes = 10;

    private static ReadOnlySpan<byte> MarkAndVersion => [0xFF, 2];

    public static byte[] Of(string form) => [.. MarkAndVersion, .. Convert.FromHexString(form)];

    /// <summary>The hash of the names; null for JSON, and for a later version.</summary>
    public static string? FormOf(ReadOnlySpan<byte> document) =>
        document.Length >= Bytes && document.StartsWith(MarkAndVersion)
            ? Convert.ToHexStringLower(document[MarkAndVersion.Length..Bytes])
            : null;
}
