using System.Diagnostics.CodeAnalysis;

namespace FlameEdge.Mqtt;

/// <summary>The address of a broker, or those of a cluster's nodes.</summary>
/// <param name="addresses">At least one address.</param>
internal sealed class BrokerList(IReadOnlyList<Uri> addresses)
{
    /// <summary>How a list is written, for messages.</summary>
    public const string Form = $"{BrokerAddress.Form}; several addresses of a cluster with commas";

    /// <summary>The maximum number of addresses in a list.</summary>
    public const int MaxAddresses = 32;

    /// <summary>The addresses, in the order in which they are tried.</summary>
    public IReadOnlyList<Uri> Addresses => addresses;

    /// <summary>Why the addresses cannot be used together; null if they can.</summary>
    public string? Fault =>
        addresses switch
        {
            { Count: > MaxAddresses } => $"has {addresses.Count} addresses: write at most {MaxAddresses}",
            _ when addresses.Any(BrokerAddress.IsTls) && !addresses.All(BrokerAddress.IsTls) =>
                "mixes addresses with and without TLS: write mqtts:// or wss:// for all of them, or for none",
            _ => null,
        };

    /// <summary>Reads addresses with commas between them. Check <see cref="Fault"/> afterwards.</summary>
    public static bool TryParse(string text, [NotNullWhen(true)] out BrokerList? list)
    {
        list = null;
        List<Uri> found = [];
        foreach (var part in HasCommaInPath(text) ? [text] : text.Split(',', StringSplitOptions.TrimEntries))
        {
            if (!BrokerAddress.TryParse(part, out var address))
            {
                return false;
            }

            found.Add(address);
        }

        list = new(found);
        return true;
    }

    /// <summary>The list as <see cref="TryParse"/> reads it.</summary>
    public override string ToString() => string.Join(',', addresses.Select(static address => address.OriginalString));

    // The path of a WebSocket may have a comma.
    private static bool HasCommaInPath(string text) =>
        text.AsSpan().Count("://") == 1
        && BrokerAddress.TryParse(text, out var address)
        && address.AbsolutePath.Contains(',', StringComparison.Ordinal);
}
