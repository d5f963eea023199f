using FlameEdge.Control.Jobs;
using FlameEdge.Topology;

namespace FlameEdge.Hosting;

/// <summary>
/// Builds the options of a hosted controller from the section <c>FlameEdge:Controller</c>, then the host's code. Registrations that result
/// in the same name are one controller, with the options of all.
/// </summary>
/// <param name="configure">Sets options from the host's code.</param>
internal sealed class ControllerRecipe(HostedParts parts, Action<ControllerOptions>? configure) : IStartChecked, IHealthSource
{
    private const string Section = "FlameEdge:Controller";

    public HostedParts Parts => parts;

    public ServiceLife Life { get; } = new("a controller");

    /// <summary>True if an earlier registration runs this controller. The check before the start finds it out.</summary>
    public bool IsRepeated { get; private set; }

    /// <inheritdoc/>
    public string? WhyNotReady => IsRepeated ? null : Life.WhyNotReady;

    /// <inheritdoc/>
    public string? WhyNotLive => IsRepeated ? null : Life.WhyNotLive;

    private Action<ControllerOptions>? Configure => configure;

    /// <exception cref="InvalidOperationException">A key is unknown or its value is invalid. The message names the key.</exception>
    public ControllerOptions Read()
    {
        var options = Read(Namesakes());
        if (!(options.State.Length > 0))
        {
            options.State = HostedState.FolderOf(options.Name);
        }

        if (parts.Configuration.ReadControllersWebhook() is { } webhook && !string.IsNullOrEmpty(options.NotifyFile))
        {
            throw new InvalidOperationException($"{webhook.Name}: the controller also has a NotifyFile; remove one");
        }

        return SafeName.IsSafe(options.Name)
            ? options
            : throw new InvalidOperationException(
                $"the controller's name '{options.Name}' cannot be a topic level: write 1 to {SafeName.MaxLength} of a-z, 0-9 and dashes"
            );
    }

    /// <inheritdoc/>
    public IEnumerable<string> Faults() =>
        [
            .. HostFaults.Of(() => IsRepeated = Namesakes()[0] != this),
            .. HostFaults.Of(() => Read()),
            .. HostFaults.Of(() => parts.ReadMqtt()),
        ];

    /// <inheritdoc/>
    public IEnumerable<string> Warnings()
    {
        if (Read(Namesakes()).Session.Length > 0)
        {
            yield return $"{Section}:Session has no effect, because a controller takes the session of its connection. Remove it.";
        }
    }

    /// <inheritdoc/>
    public IEnumerable<(string What, string Value)> Claims()
    {
        var options = Read();
        return IsRepeated ? [] : [("the name", options.Name), ("the state folder", Path.GetFullPath(options.State))];
    }

    private ControllerRecipe[] Namesakes()
    {
        var name = Read([this]).Name;
        return [.. parts.Checked.OfType<ControllerRecipe>().Where(other => other == this || Read([other]).Name == name)];
    }

    private ControllerOptions Read(ControllerRecipe[] recipes)
    {
        var options = new ControllerOptions { State = string.Empty, Session = string.Empty };
        parts.Configuration.ReadController(options);
        foreach (var recipe in recipes)
        {
            recipe.Configure?.Invoke(options);
        }

        return options;
    }
}
