using FlameEdge.Control.Jobs;
using FlameEdge.Topology.Reading;

namespace FlameEdge.Hosting;

/// <summary>Builds the options of a hosted controller from the section <c>FlameEdge:Controller</c>, then the host's code.</summary>
/// <param name="configure">Sets options from the host's code.</param>
internal sealed class ControllerRecipe(HostedParts parts, Action<ControllerOptions>? configure) : IStartChecked
{
    public HostedParts Parts => parts;

    /// <exception cref="InvalidOperationException">A key is unknown or its value is invalid. The message names the key.</exception>
    public ControllerOptions Read()
    {
        var options = new ControllerOptions { State = string.Empty };
        parts.Configuration.ReadController(options);
        configure?.Invoke(options);
        if (!(options.State.Length > 0))
        {
            options.State = HostedState.FolderOf(options.Name);
        }

        return SafeName.IsSafe(options.Name)
            ? options
            : throw new InvalidOperationException(
                $"the controller's name '{options.Name}' cannot be a topic level: write 1 to {SafeName.MaxLength} of a-z, 0-9 and dashes"
            );
    }

    /// <inheritdoc/>
    public IEnumerable<string> Faults() => [.. HostFaults.Of(() => Read()), .. HostFaults.Of(() => parts.ReadMqtt())];

    /// <inheritdoc/>
    public IEnumerable<(string What, string Value)> Claims()
    {
        var options = Read();
        return [("the name", options.Name), ("the state folder", Path.GetFullPath(options.State))];
    }
}
