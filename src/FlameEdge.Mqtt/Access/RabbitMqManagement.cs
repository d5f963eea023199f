using FlameEdge.Diagnostics;

namespace FlameEdge.Mqtt.Access;

/// <summary>Changes the rights of a running RabbitMQ with its management plugin.</summary>
public static class RabbitMqManagement
{
    /// <summary>Creates users where they are missing, without passwords, and gives each exactly its rights; other users are left alone. It may be done again at any time.</summary>
    /// <param name="options">The plugin's address in the place of the broker's (<c>http://host:15672</c>, <c>https://host:15671</c>), the file with the
    /// administrator's password and, for https, with the authorities trusted, and how long to wait.</param>
    /// <param name="administrator">A user with the tag <c>administrator</c>.</param>
    /// <param name="list">The rights.</param>
    /// <param name="cancellationToken">Gives up.</param>
    /// <returns>What was refused, one line each; empty where all is as it should be.</returns>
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
