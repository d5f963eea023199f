using System.ComponentModel;
using FlameEdge.Diagnostics;

namespace FlameEdge.Mqtt.Access;

/// <summary>Changes the rights of a running RabbitMQ with its management plugin.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public static class RabbitMqManagement
{
    /// <summary>
    /// Creates missing users without passwords, and gives each user exactly its rights. Other users stay unchanged. The call is safe to
    /// repeat.
    /// </summary>
    /// <param name="options">
    /// The plugin's address as the broker's address (<c>http://host:15672</c>, <c>https://host:15671</c>). Also the administrator's
    /// password file, the trusted authorities for https, and the timeout.
    /// </param>
    /// <param name="administrator">A user with the tag <c>administrator</c>.</param>
    /// <param name="list">The rights.</param>
    /// <param name="cancellationToken">Cancels the operation.</param>
    /// <returns>The refused requests, one line each; empty on success.</returns>
    /// <exception cref="ChannelException">The plugin cannot be reached, or refuses the administrator.</exception>
    public static async Task<IReadOnlyList<string>> ApplyAsync(
        MqttOptions options,
        string administrator,
        AccessList list,
        CancellationToken cancellationToken
    )
    {
        ArgumentNullException.ThrowIfNull(options);
        ArgumentNullException.ThrowIfNull(list);
        await using var store = RabbitMqStore.Connect(options, administrator);
        return await store.GiveAsync(list.Users, cancellationToken);
    }
}
