namespace FlameEdge.Testing;

/// <summary>A request that a <see cref="WebhookServer"/> has received.</summary>
/// <param name="Method">Such as <c>POST</c>.</param>
/// <param name="Path">The path with the query.</param>
/// <param name="Headers">The headers, by name in any case.</param>
/// <param name="Body">The body, which must be UTF-8.</param>
public sealed record WebhookRequest(string Method, string Path, IReadOnlyDictionary<string, string> Headers, string Body);
