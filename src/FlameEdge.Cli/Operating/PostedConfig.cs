using FlameEdge.Agent.Configuration;
using FlameEdge.Channels;
using FlameEdge.Control.Fleet;
using FlameEdge.Diagnostics;
using FlameEdge.JobFile.Reading;
using FlameEdge.Topology;

namespace FlameEdge.Cli.Operating;

/// <summary>The configuration that is posted for an agent.</summary>
/// <param name="Agent">The agent.</param>
/// <param name="Json">The text without its signature; empty for none.</param>
/// <param name="IsUp">True if the agent is online.</param>
/// <param name="Hash">The hash of the text that the agent read last, from its state; empty or null for none.</param>
internal sealed record PostedConfig(string Agent, ReadOnlyMemory<byte> Json, bool IsUp, string? Hash)
{
    /// <summary>The highest <see cref="ConfigStamp"/> of the broker and the agent; null for an agent that has not announced itself.</summary>
    public long? Stamp { get; init; }

    /// <summary>The signature of the broker's text; null for none.</summary>
    public NoticeSignature? Signature { get; init; }

    /// <summary>True if the broker has the agent's birth message.</summary>
    public bool IsAnnounced { get; init; }

    /// <summary>True if the name belongs to a controller or an operator.</summary>
    public bool IsNoAgent { get; init; }

    /// <summary>True if the agent has refused the broker's text as an older one.</summary>
    public bool IsOutdated { get; init; }

    /// <summary>True if the agent uses a configuration that the broker no longer has.</summary>
    public bool IsLost => IsOutdated || (Json.IsEmpty && !string.IsNullOrEmpty(Hash));

    /// <summary>A changed text with the next number, if the agent has announced itself.</summary>
    public byte[] Stamped(byte[] json, DateTimeOffset now) =>
        Stamp is { } last ? ConfigStamp.With(json, Math.Max(last + 1, now.ToUnixTimeSeconds())) : json;

    /// <summary>Why the policy doubts that an operator has written this text; null if it does not.</summary>
    /// <remarks>A text outlives certificates, so the certificate must have been valid only when it signed.</remarks>
    public string? SignatureFault(SenderRules senders) =>
        !senders.RequireSigned ? null
        : (Signature?.Signer ?? Signature?.FormerSigner) is not { } signer ? Signature?.Fault ?? "it has no operator's signature"
        : senders.MayOperate(signer) ? null
        : $"it is signed by '{signer}', which is not an operator in the policy";

    /// <summary>Returns the text, unless the agent uses a configuration that the broker no longer has.</summary>
    /// <exception cref="TopologyException">The broker has lost the agent's configuration.</exception>
    public ReadOnlyMemory<byte> RequireWhole() =>
        IsLost
            ? throw new TopologyException(
                $"{Agent} uses a configuration that this broker no longer has, and has not sent it; nothing was published. "
                    + "The text is config.json in the agent's state folder. Publish it with --from FILE, or write a new one with --replace"
            )
            : Json;

    /// <summary>Returns the text if it is a JSON object.</summary>
    /// <exception cref="TopologyException">The text is not a JSON object.</exception>
    public ReadOnlyMemory<byte> RequireObject()
    {
        var problems = new SpecProblems();
        return JsonSpecReader.Read(Json.Span, "config", problems) is SpecMapping
            ? Json
            : throw new TopologyException($"the configuration published for {Agent} is not a JSON object; --replace writes a new text");
    }
}
