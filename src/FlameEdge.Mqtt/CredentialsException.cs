namespace FlameEdge.Mqtt;

/// <summary>
/// A certificate, key or password is unusable, or the broker's certificate is not trusted. The message is one line with a remedy.
/// </summary>
/// <param name="message">What is wrong with which file, and what to do next.</param>
internal sealed class CredentialsException(string message, Exception? inner = null) : Exception(message, inner)
{
    /// <summary>
    /// True if a retry cannot succeed until a person changes something. False if the credentials are only the most likely cause.
    /// </summary>
    public bool IsCertain { get; init; } = true;

    /// <summary>True if a TLS handshake has shown the fault, and false if a local file cannot be used.</summary>
    public bool IsOfHandshake { get; init; }
}
