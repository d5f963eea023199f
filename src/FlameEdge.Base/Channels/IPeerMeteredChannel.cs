namespace FlameEdge.Channels;

/// <summary>A channel that can count its bytes for each peer. It does so only on request, because that costs memory for each.</summary>
internal interface IPeerMeteredChannel
{
    /// <summary>Adds all further bytes to <paramref name="meter"/>.</summary>
    void CountInto(PeerMeter meter);
}
