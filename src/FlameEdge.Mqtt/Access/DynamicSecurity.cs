using System.ComponentModel;
using FlameEdge.Diagnostics;

namespace FlameEdge.Mqtt.Access;

/// <summary>Changes the rights of a running mosquitto with its dynamic security plugin.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public static class DynamicSecurity
{
    /// <summary>
    /// Creates missing roles and clients, and gives each role exactly its rights. Other roles and clients stay unchanged. The call is safe
    /// to repeat.
    /// </summary>
    /// <param name="options">The broker, and the files of an administrator.</param>
    /// <param name="administrator">The administrator's name; it needs the plugin's role <c>admin</c>.</param>
    /// <param name="list">The rights.</param>
    /// <param name="cancellationToken">Cancels the operation.</param>
    /// <returns>The commands that the plugin refused, one line each; empty on success.</returns>
    /// <exception cref="ChannelException">The broker cannot be reached, refuses the administrator, or has no such plugin.</exception>
    public static async Task<IReadOnlyList<string>> ApplyAsync(
        MqttOptions options,
        string administrator,
        AccessList list,
        CancellationToken cancellationToken
    )
    {
        ArgumentNullException.ThrowIfNull(options);
        ArgumentNullException.ThrowIfNull(list);
        await using var store = await DynamicSecurityStore.ConnectAsync(options, administrator, cancellationToken);
        return await store.GiveAsync(list.Users, cancellationToken);
    }
}
