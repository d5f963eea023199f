using FlameEdge.Tasklets;
using Microsoft.Extensions.DependencyInjection;

namespace FlameEdge.FromCode;

/// <summary>A role with a scope of the host's services, which ends with it.</summary>
internal sealed class ScopedRole(AsyncServiceScope scope, IRole role) : IRole
{
    /// <inheritdoc/>
    public Step Compose() => role.Compose();

    /// <inheritdoc/>
    public async ValueTask DisposeAsync()
    {
        await using (scope)
        {
            await role.DisposeAsync();
        }
    }
}
