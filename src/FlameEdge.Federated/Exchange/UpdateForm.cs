using FlameEdge.Diagnostics;
using FlameEdge.Parameters;

namespace FlameEdge.Federated.Exchange;

/// <summary>Describes the layout of a round's updates to a middle aggregator, if it differs from the model's layout.</summary>
/// <param name="Length">Number of values.</param>
/// <param name="Signature">The layout's signature.</param>
internal sealed record UpdateForm(int Length, string Signature)
{
    // Limits what a received head can make its reader allocate. The sums of a single tree have up to 74 times the values of that tree.
    private const int MaxPerModelValue = 128;
    private const int SignatureLength = 64;

    /// <summary>The form of <paramref name="update"/>; null if updates have the layout of the model.</summary>
    public static UpdateForm? Of(ParameterLayout update, ParameterLayout model) =>
        update.Signature == model.Signature ? null : new(update.Length, update.Signature.Hex);

    /// <summary>The layout that a received form describes.</summary>
    /// <exception cref="PayloadException">No update of this model can have it.</exception>
    public ParameterLayout LayoutFor(ParameterLayout model) =>
        Length > 0
        && Length <= (long)model.Length * MaxPerModelValue
        && Signature is { Length: SignatureLength }
        && Signature.All(char.IsAsciiHexDigitLower)
            ? ParameterLayout.Opaque(new(Signature), Length)
            : throw new PayloadException($"the head of a model of {model.Length} values describes impossible updates of {Length} values");
}
