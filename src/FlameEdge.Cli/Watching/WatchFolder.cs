namespace FlameEdge.Cli.Watching;

/// <summary>The folder in which <c>watch</c> and <c>learn</c> keep their files.</summary>
/// <param name="Root">The folder's path.</param>
internal sealed record WatchFolder(string Root)
{
    private const string Name = "flame-edge";

    /// <summary>
    /// The folder within the current folder. It gets another name if a file called <c>flame-edge</c>, such as the program, is there.
    /// </summary>
    public static WatchFolder Here => new(File.Exists(Name) ? $"{Name}-files" : Name);

    /// <summary>The agent's configuration.</summary>
    public string AgentFile => Path.Combine(Root, "agent.json");

    /// <summary>The configuration with which the agent has last started.</summary>
    public string GoodAgentFile => $"{AgentFile}.good";

    /// <summary>The filters of the search, and the datasets that it has added.</summary>
    public string SearchFile => Path.Combine(Root, "search.json");

    /// <summary>The file that keeps the page's key.</summary>
    public string PageSecret => Path.Combine(Root, "page-secret");

    /// <summary>The file with the page's logins.</summary>
    public string People => Path.Combine(Root, "people");

    /// <summary>The agent's state.</summary>
    public string State => Path.Combine(Root, "state");

    /// <summary>The file with the path of the state that <c>watch</c> itself has written into the settings.</summary>
    public string StatePathFile => Path.Combine(Root, "state-path");

    /// <summary>The file with the name that <c>watch</c> itself has written into the settings.</summary>
    public string ChosenNameFile => Path.Combine(Root, "chosen-name");

    /// <summary>See <see cref="WatchStatus"/>.</summary>
    public string StatusFile => Path.Combine(Root, "status");

    /// <summary>The controller's state.</summary>
    public string Controller => Path.Combine(Root, "controller");

    /// <summary>The file with the address of the webhook.</summary>
    public string NotifyFile => Path.Combine(Root, "notify-url");

    /// <summary>The settings of the tool's other commands. They lie beside the folder, where these commands look for them.</summary>
    public string ClientFile => Path.Combine(Path.GetDirectoryName(Root) ?? string.Empty, "flame-edge.json");
}
