using System.Net;
using System.Net.Http.Headers;
using System.Security.Cryptography.X509Certificates;
using System.Text;
using System.Text.Json;
using FlameEdge.Diagnostics;

namespace FlameEdge.Mqtt.Access;

/// <summary>Reads and changes the rights on the virtual host <c>/</c> of a RabbitMQ node, through its management plugin.</summary>
internal sealed class RabbitMqStore : IAccessStore
{
    private readonly MqttOptions _options;
    private readonly string _administrator;
    private readonly HttpClient _client;

    private RabbitMqStore(MqttOptions options, string administrator, HttpClient client)
    {
        _options = options;
        _administrator = administrator;
        _client = client;
    }

    public string? Notice => null;

    /// <summary>Creates the store. It connects only at its first request.</summary>
    /// <exception cref="ChannelException">The administrator's password or the trusted authorities cannot be read.</exception>
    public static RabbitMqStore Connect(MqttOptions options, string administrator)
    {
        try
        {
            var credentials = new Credentials(options, TimeProvider.System);
            var password = credentials.Password()
                ?? throw new CredentialsException(
                    $"RabbitMQ's management asks {administrator} for a password: name its file with --password-file"
                );
            var handler = new SocketsHttpHandler();
            if (credentials.Authorities() is { } authorities)
            {
                handler.SslOptions.CertificateChainPolicy = new X509ChainPolicy
                {
                    TrustMode = X509ChainTrustMode.CustomRootTrust,
                    RevocationMode = X509RevocationMode.NoCheck,
                };
                handler.SslOptions.CertificateChainPolicy.CustomTrustStore.AddRange(authorities);
            }

            var client = new HttpClient(handler)
            {
                BaseAddress = new Uri($"{options.Broker.GetLeftPart(UriPartial.Authority)}/api/"),
                Timeout = options.StartTimeout,
            };
            client.DefaultRequestHeaders.Authorization = new AuthenticationHeaderValue(
                "Basic",
                Convert.ToBase64String(Encoding.UTF8.GetBytes($"{administrator}:{password}"))
            );
            return new RabbitMqStore(options, administrator, client);
        }
        catch (CredentialsException exception)
        {
            throw new ChannelException(exception.Message, exception) { Fault = ChannelFault.BrokerUnreachable };
        }
    }

    public Task<IReadOnlyList<HeldAccess>> ReadAsync(AccessList list, CancellationToken cancellationToken) =>
        GuardAsync(
            async () =>
            {
                using var users = await ListAsync("users", cancellationToken);
                using var permissions = await ListAsync("permissions/", cancellationToken);
                using var topics = await ListAsync("topic-permissions", cancellationToken);
                return RabbitMqReading.Of(users, permissions, topics, list, _options.Prefix);
            },
            cancellationToken
        );

    public Task<IReadOnlyList<string>> GiveAsync(IReadOnlyList<UserAccess> users, CancellationToken cancellationToken) =>
        GuardAsync(
            async () =>
            {
                List<string> refusals = [];
                foreach (var user in users)
                {
                    await GiveAsync(user, refusals, cancellationToken);
                }

                return (IReadOnlyList<string>)refusals;
            },
            cancellationToken
        );

    public Task<IReadOnlyList<string>> DeleteAsync(IReadOnlyList<string> users, CancellationToken cancellationToken) =>
        GuardAsync(
            async () =>
            {
                List<string> refusals = [];
                foreach (var user in users)
                {
                    // The node closes the connections of a deleted user by itself.
                    using var answer = await _client.DeleteAsync($"users/{user}", cancellationToken);
                    if (answer.StatusCode != HttpStatusCode.NotFound)
                    {
                        Note($"users/{user}", answer, refusals);
                    }
                }

                return (IReadOnlyList<string>)refusals;
            },
            cancellationToken
        );

    public ValueTask DisposeAsync()
    {
        _client.Dispose();
        return ValueTask.CompletedTask;
    }

    private static void Note(string path, HttpResponseMessage answer, List<string> refusals)
    {
        if (!answer.IsSuccessStatusCode)
        {
            refusals.Add($"{path}: {(int)answer.StatusCode} {answer.ReasonPhrase}");
        }
    }

    private static byte[] Json((string Name, string Value)[] fields)
    {
        using var buffer = new MemoryStream();
        using (var json = new Utf8JsonWriter(buffer))
        {
            json.WriteStartObject();
            foreach (var (name, value) in fields)
            {
                json.WriteString(name, value);
            }

            json.WriteEndObject();
        }

        return buffer.ToArray();
    }

    private async Task<JsonDocument> ListAsync(string path, CancellationToken cancellationToken)
    {
        using var answer = await _client.GetAsync(path, cancellationToken);
        answer.EnsureSuccessStatusCode();
        return JsonDocument.Parse(await answer.Content.ReadAsByteArrayAsync(cancellationToken));
    }

    private async Task GiveAsync(UserAccess user, List<string> refusals, CancellationToken cancellationToken)
    {
        using var known = await _client.GetAsync($"users/{user.User}", cancellationToken);
        if (known.StatusCode != HttpStatusCode.NotFound)
        {
            known.EnsureSuccessStatusCode();
        }
        else
        {
            // A user without a password can log in only with a certificate.
            await PutAsync($"users/{user.User}", ("password_hash", string.Empty), ("tags", string.Empty));
        }

        var own = RabbitMqAccess.OwnQueues(user.User);
        await PutAsync($"permissions/%2F/{user.User}", ("configure", own.Configure), ("write", own.Use), ("read", own.Use));
        await PutAsync(
            $"topic-permissions/%2F/{user.User}",
            ("exchange", RabbitMqAccess.Exchange),
            ("write", RabbitMqAccess.Expression(user.Write)),
            ("read", RabbitMqAccess.Expression(user.Read))
        );

        async Task PutAsync(string path, params (string Name, string Value)[] fields)
        {
            using var content = new ByteArrayContent(Json(fields));
            content.Headers.ContentType = new MediaTypeHeaderValue("application/json");
            using var answer = await _client.PutAsync(path, content, cancellationToken);
            Note(path, answer, refusals);
        }
    }

    private async Task<T> GuardAsync<T>(Func<Task<T>> step, CancellationToken cancellationToken)
    {
        try
        {
            return await step();
        }
        catch (Exception exception)
            when (exception is HttpRequestException or JsonException or OperationCanceledException
                && !cancellationToken.IsCancellationRequested
            )
        {
            var why = exception is HttpRequestException { StatusCode: HttpStatusCode.Unauthorized or HttpStatusCode.Forbidden }
                ? $"it does not accept {_administrator}: use a user with the tag administrator, and its password file"
                : $"{exception.Message.TrimEnd('.')}; enable the plugin rabbitmq_management and check its address";
            throw new ChannelException($"cannot set rights through RabbitMQ's management at {_options.Broker} ({why})", exception)
            {
                Fault = ChannelFault.BrokerUnreachable,
            };
        }
    }
}
