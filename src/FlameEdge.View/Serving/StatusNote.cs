namespace FlameEdge.View.Serving;

/// <summary>Whether the page shows what is there now.</summary>
/// <param name="Connected">True while the broker is connected.</param>
/// <param name="Broker">Its address.</param>
/// <param name="Time">When this was so.</param>
/// <param name="Certificates">A warning of certificates that end soon; null for none.</param>
internal sealed record StatusNote(bool Connected, string Broker, DateTimeOffset Time, string? Certificates);
