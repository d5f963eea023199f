namespace FlameEdge.Live.Notifying;

/// <summary>A secret address that a host's configuration holds in place of a file. Printing this object does not show it.</summary>
internal sealed class GivenAddress(Uri address)
{
    public Uri Reveal() => address;
}
