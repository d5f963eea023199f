using System.IO.Enumeration;
using FlameEdge.Channels;

namespace FlameEdge.Control.Fleet;

/// <summary>
/// The rules of the owner's policy file for which senders may be controllers, operators and agents. Without lists, a sender has the role
/// that its messages claim.
/// </summary>
/// <remarks>The names are those of topics and MQTT users. The broker ensures that no client writes under another's name.</remarks>
internal sealed record SenderRules
{
    /// <summary>The rules of a fleet without a policy.</summary>
    public static SenderRules Open { get; } = new();

    /// <summary>The names of controllers; null for any. On an agent, they may be patterns with <c>*</c>.</summary>
    public IReadOnlyList<string>? Controllers { get; init; }

    /// <summary>Names of operators; null for any.</summary>
    public IReadOnlyList<string>? Operators { get; init; }

    /// <summary>True if tasks, requests and configuration need a valid signature.</summary>
    public bool RequireSigned { get; init; }

    /// <summary>Returns the reason why a notice fails the signature requirement, or null if it passes.</summary>
    /// <param name="signature">Its signature; null for none.</param>
    /// <param name="sender">The name that must have signed it.</param>
    public string? SignatureFault(NoticeSignature? signature, string sender) =>
        !RequireSigned || signature?.Signer == sender ? null
        : signature is null ? "it is not signed, and the policy requires that"
        : signature.Fault ?? $"it is signed by '{signature.Signer}' and not by '{sender}'";

    /// <summary>True if this name may assign work.</summary>
    public bool MayControl(string name) => Controllers is null || Lists(Controllers, name);

    /// <summary>True if this name may submit requests for jobs.</summary>
    public bool MayOperate(string name) => Operators is null || Lists(Operators, name);

    /// <summary>True if this name may get work, which requires that it is not a listed controller or operator.</summary>
    public bool MayWork(string name) => !Lists(Controllers, name) && !Lists(Operators, name);

    private static bool Lists(IReadOnlyList<string>? patterns, string name) =>
        patterns?.Any(pattern => FileSystemName.MatchesSimpleExpression(pattern, name, ignoreCase: false)) == true;
}
