using System.CommandLine;
using FlameEdge.Agent.Verbs;
using FlameEdge.Cli.Operating;
using FlameEdge.Cli.Watching;

namespace FlameEdge.Cli.Verbs;

/// <summary><c>view</c>: serves a page with all devices and jobs, through a separate program.</summary>
internal static class ViewVerb
{
    public static Command Create()
    {
        var verb = new Command(
            "view",
            "Show a fleet's sensors and jobs on a dashboard in your browser. People can answer questions and control jobs there."
        );
        var broker = new BrokerArguments(verb);
        var name = new Option<string?>("--name")
        {
            Description = "your name at the broker; needed if the broker gives rights by name",
            HelpName = "NAME",
        };
        name.Validators.Add(NameOption.Check);
        verb.Add(name);
        var page = new PageArguments(verb, defaultPort: "a free one");
        var url = new PageUrlOption(verb, "address at which people open the dashboard through a proxy on this machine");
        verb.SetAction(
            (parsed, cancellationToken) =>
                ViewProgram.RunAsync(
                    WithFiles(page.Read(parsed) with { Url = url.Read(parsed) }).For(broker.Read(parsed), parsed.GetValue(name)),
                    parsed.InvocationConfiguration,
                    static line => line,
                    cancellationToken
                )
        );
        return verb;
    }

    private static PageSettings WithFiles(PageSettings page) =>
        page with
        {
            SecretFile = SecretFile(),
            PeopleFile = page.PeopleFile ?? WatchFolder.Here.People,
        };

    // A user of a service may have no home folder.
    private static string? SecretFile() =>
        Environment.GetFolderPath(Environment.SpecialFolder.LocalApplicationData, Environment.SpecialFolderOption.DoNotVerify)
            is [_, ..] folder
            ? Path.Combine(folder, "flame-edge", "page-secret")
            : null;
}
