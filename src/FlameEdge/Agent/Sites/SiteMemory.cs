using System.Text;
using FlameEdge.Diagnostics;
using FlameEdge.State;

namespace FlameEdge.Agent.Sites;

/// <summary>The texts about the site's broker that survive a restart. A failure of the disk is only logged.</summary>
internal sealed class SiteMemory(IStateStore state, Action<string> log)
{
    /// <summary>The key of the address of the broker that has copies of the agent's messages.</summary>
    public const string Broker = "broker";

    /// <summary>The key of the <see cref="SingleRequests"/>.</summary>
    public const string Requests = "requests";

    private const string Collection = "site";

    /// <summary>Returns a text; empty if there is none.</summary>
    public async Task<string> ReadAsync(string key, CancellationToken cancellationToken)
    {
        try
        {
            return Encoding.UTF8.GetString(await state.ReadAsync(Collection, key, cancellationToken) ?? []);
        }
        catch (StateException error)
        {
            log($"the agent cannot read its notes about the sensors' broker: {error.Message}");
            return string.Empty;
        }
    }

    /// <summary>Stores a text, or deletes it if it is empty.</summary>
    public async Task WriteAsync(string key, string text, CancellationToken cancellationToken)
    {
        try
        {
            var document = text.Length == 0 ? default(ReadOnlyMemory<byte>?) : new ReadOnlyMemory<byte>(Encoding.UTF8.GetBytes(text));
            await state.CommitAsync([new(Collection, key, document)], cancellationToken);
        }
        catch (StateException error)
        {
            log($"the agent cannot store its notes about the sensors' broker: {error.Message}");
        }
    }
}
