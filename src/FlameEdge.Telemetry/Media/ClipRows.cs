using FlameEdge.Models.Description;
using FlameEdge.Topology;

namespace FlameEdge.Telemetry.Media;

/// <summary>A clip gives a row for each window: the features of each channel, and the rate.</summary>
/// <param name="Channels">The names of the channels that a row has room for. Those that a clip lacks are NaN.</param>
/// <param name="RateHz">The only rate that is read; null for any.</param>
internal sealed record ClipRows(WindowSpec Window, IReadOnlyList<string> Channels, double? RateHz) : MediaForm
{
    /// <summary>The name of a row's last value.</summary>
    public const string Rate = "sound rate";

    /// <inheritdoc/>
    public override string Noun => "sound";

    /// <inheritdoc/>
    public override IEnumerable<string> Names =>
        Channels.SelectMany(channel => WindowNames.Of(channel, Window.UsedFeatures, [])).Append(Rate);

    /// <inheritdoc/>
    public override MediaMessage Read(ReadOnlyMemory<byte> content) => new Clip(content, this);
}
