using System.Security.Cryptography.X509Certificates;
using FlameEdge.Diagnostics;
using FlameEdge.Mqtt.Access;
using MQTTnet.Packets;

namespace FlameEdge.Mqtt.Embedded;

/// <summary>Authenticates the embedded broker's clients by certificate or password, and finds their rights.</summary>
/// <param name="access">The rights of all users; null allows every authenticated user everything.</param>
/// <param name="reportError">Receives the reason if the passwords cannot be read.</param>
internal sealed class EmbeddedGate(AccessList? access, EmbeddedPasswords passwords, Action<string> reportError)
{
    private static readonly UserAccess s_everything = new(string.Empty, ["#"], ["#"]);

    /// <summary>Returns a client's rights; null if it may not connect.</summary>
    /// <remarks>
    /// The user is the certificate's common name, or else the user name with a correct password. The client id must be that name, or begin
    /// with it and an underscore. No name contains an underscore, so no user can take over another's session.
    /// </remarks>
    public UserAccess? Admit(MqttConnectPacket connect, X509Certificate2? certificate) =>
        UserOf(connect, certificate) is { } user
        && (connect.ClientId == user || connect.ClientId.StartsWith($"{user}_", StringComparison.Ordinal))
            ? (access is null ? s_everything : access.Find(user))
            : null;

    private string? UserOf(MqttConnectPacket connect, X509Certificate2? certificate)
    {
        if (certificate is not null)
        {
            return certificate.GetNameInfo(X509NameType.SimpleName, forIssuer: false);
        }

        try
        {
            return connect is { Username: { } user, Password: { } password } && passwords.IsRight(user, password) ? user : null;
        }
        catch (StateException exception)
        {
            reportError(exception.Message);
            return null;
        }
    }
}
