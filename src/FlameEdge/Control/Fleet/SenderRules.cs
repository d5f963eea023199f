using System.IO.Enumeration;
using FlameEdge.Channels;

namespace FlameEdge.Control.Fleet;

/// <summary>Who may be what in a fleet, as the owner's policy file says it. Without lists a sender counts as what its messages say.</summary>
/// <remarks>Names are those of topics and MQTT users; the broker sees to it that nobody writes under another's.</remarks>
public sealed record SenderRules
{
    /// <summary>The rules of a fleet without a policy.</summary>
    public static SenderRules Open { get; } = new();

    /// <summary>Names of controllers; on a device also patterns with <c>*</c>. Null for any.</summary>
    public IReadOnlyList<string>? Controllers { get; init; }

    /// <summary>Names of operators; null for any.</summary>
    public IReadOnlyList<string>? Operators { get; init; }

    /// <summary>True where tasks, requests and configuration count only with a signature that holds.</summary>
    public bool RequireSigned { get; init; }

    /// <summary>Why a notice does not count for want of a signature; null where it counts.</summary>
    /// <param name="signature">Its signature; null for none.</param>
    /// <param name="sender">Whose it must be.</param>
    public string? SignatureFault(NoticeSignature? signature, string sender) =>
        !RequireSigned || signature?.Signer == sender ? null
        : signature is null ? "it is not signed, and the policy requires that"
        : signature.Fault ?? $"it is signed by '{signature.Signer}' and not by '{sender}'";

    /// <summary>True where this name may give work.</summary>
    public bool MayControl(string name) => Controllers is null || Lists(Controllers, name);

    /// <summary>True where this name may ask for jobs.</summary>
    public bool MayOperate(string name) => Operators is null || Lists(Operators, name);

    /// <summary>True where this name may get work: it is no listed controller and no listed operator.</summary>
    public bool MayWork(string name) => !Lists(Controllers, name) && !Lists(Operators, name);

    private static bool Lists(IReadOnlyList<string>? patterns, string name) =>
        patterns?.Any(pattern => FileSystemName.MatchesSimpleExpression(pattern, name, ignoreCase: false)) == true;
}
