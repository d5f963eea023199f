using System.Buffers;

namespace FlameEdge.Control.Content;

/// <summary>Content that a reader has already: new content may be sent as its difference from this.</summary>
/// <param name="Hash">The SHA-256 of the content.</param>
/// <param name="Bytes">The whole content.</param>
internal sealed record KnownContent(string Hash, ReadOnlySequence<byte> Bytes);
