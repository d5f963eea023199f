using System.Collections.Concurrent;
using System.Security.Cryptography.X509Certificates;
using FlameEdge.Diagnostics;
using FlameEdge.Mqtt.Access;
using MQTTnet.Protocol;
using MQTTnet.Server;

namespace FlameEdge.Mqtt;

/// <summary>Authenticates the embedded broker's clients by certificate or password, and enforces their rights.</summary>
/// <param name="access">The rights of all users; null allows every authenticated user everything.</param>
/// <param name="reportError">Receives the reason if the passwords cannot be read.</param>
internal sealed class EmbeddedGate(AccessList? access, EmbeddedPasswords passwords, Action<string> reportError)
{
    private static readonly UserAccess s_everything = new(string.Empty, ["#"], ["#"]);
    private readonly ConcurrentDictionary<string, UserAccess> _clients = new(StringComparer.Ordinal);

    /// <summary>Adds the checks to a server.</summary>
    public void Guard(MqttServer server)
    {
        server.ValidatingConnectionAsync += OnConnectingAsync;
        server.InterceptingPublishAsync += OnPublishAsync;
        server.InterceptingSubscriptionAsync += OnSubscribeAsync;
        server.InterceptingClientEnqueueAsync += OnDeliverAsync;
    }

    /// <summary>
    /// The user is the certificate's common name, or else the user name with a correct password. The client id must be that name, or begin
    /// with it and an underscore. No name contains an underscore, so no user can take over another's session.
    /// </summary>
    private Task OnConnectingAsync(ValidatingConnectionEventArgs connecting)
    {
        if (
            UserOf(connecting) is { } user
            && (access is null ? s_everything : access.Find(user)) is { } rights
            && (connecting.ClientId == user || connecting.ClientId.StartsWith($"{user}_", StringComparison.Ordinal))
        )
        {
            _clients[connecting.ClientId] = rights;
        }
        else
        {
            connecting.ReasonCode = MqttConnectReasonCode.NotAuthorized;
        }

        return Task.CompletedTask;
    }

    private string? UserOf(ValidatingConnectionEventArgs connecting)
    {
        if (connecting.ClientCertificate is { } certificate)
        {
            return certificate.GetNameInfo(X509NameType.SimpleName, forIssuer: false);
        }

        try
        {
            return connecting is { UserName: { } user, RawPassword: { } password } && passwords.IsRight(user, password) ? user : null;
        }
        catch (StateException exception)
        {
            reportError(exception.Message);
            return null;
        }
    }

    private Task OnPublishAsync(InterceptingPublishEventArgs publish)
    {
        if (!(Find(publish.ClientId)?.MayWrite(publish.ApplicationMessage.Topic) ?? false))
        {
            publish.ProcessPublish = false;
            publish.Response.ReasonCode = MqttPubAckReasonCode.NotAuthorized;
        }

        return Task.CompletedTask;
    }

    private Task OnSubscribeAsync(InterceptingSubscriptionEventArgs subscribe)
    {
        if (!(Find(subscribe.ClientId)?.MayRead(subscribe.TopicFilter.Topic) ?? false))
        {
            subscribe.ProcessSubscription = false;
            subscribe.Response.ReasonCode = MqttSubscribeReasonCode.NotAuthorized;
        }

        return Task.CompletedTask;
    }

    private Task OnDeliverAsync(InterceptingClientApplicationMessageEnqueueEventArgs deliver)
    {
        deliver.AcceptEnqueue &= Find(deliver.ReceiverClientId)?.MayRead(deliver.ApplicationMessage.Topic) ?? false;
        return Task.CompletedTask;
    }

    private UserAccess? Find(string client) => _clients.GetValueOrDefault(client);
}
