namespace FlameEdge.Mqtt.Access.Files;

/// <summary>One user's part of a rights file.</summary>
/// <param name="User">The user; null for a rule that names none.</param>
/// <param name="Text">The rules, as they are written in the file.</param>
/// <param name="HasPassword">Whether the text holds a password or its hash.</param>
internal sealed record UserPart(string? User, string Text, bool HasPassword = false)
{
    /// <summary>True for an agent, a controller, an operator or a person of this fleet. Each of them may write its own heartbeat.</summary>
    public bool IsMemberOf(string prefix) =>
        Text.Replace(@"\.", "/", StringComparison.Ordinal)
            .Replace('.', '/')
            .Contains($"{prefix}/fleet/{User}/alive", StringComparison.Ordinal);
}
