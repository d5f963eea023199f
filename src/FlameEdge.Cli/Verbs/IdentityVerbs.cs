using System.CommandLine;
using FlameEdge.Agent;
using FlameEdge.Agent.Verbs;
using FlameEdge.Cli.Output;
using FlameEdge.Diagnostics;
using FlameEdge.Mqtt;
using FlameEdge.Mqtt.Identity;
using Spectre.Console;

namespace FlameEdge.Cli.Verbs;

/// <summary>
/// <c>identity</c>: manages a private authority, and the certificates or passwords of agents, operators, controllers and brokers.
/// </summary>
internal static class IdentityVerbs
{
    public static Command Create() =>
        new("identity", "Create certificates or passwords for agents, controllers, operators and brokers.")
        {
            Init(),
            Issue(),
            IdentityApproveVerb.Create(Folder(), Days()),
            IdentityRenewVerb.Create(Folder()),
            Rotate(),
            List(),
            Password(),
            IdentitySignVerb.Create(),
        };

    private static Option<string> Folder() =>
        new("--folder")
        {
            Description = "folder of the certificate authority",
            DefaultValueFactory = _ => "identity",
            HelpName = "DIR",
        };

    private static Option<double> Days() =>
        new("--days")
        {
            Description = "days that the certificate is valid",
            DefaultValueFactory = _ => 30,
            HelpName = "N",
            CustomParser = RunOptionChecks.Number(0.0001, 3650),
        };

    private static Command Init()
    {
        var folder = Folder();
        var verb = new Command("init", "Create a certificate authority. An existing one is never overwritten.") { folder };
        verb.SetAction(parsed =>
        {
            var path = parsed.GetValue(folder)!; // The option has a default.
            PrivateAuthority.Create(path, TimeProvider.System);
            parsed.InvocationConfiguration.Output.WriteLine($"an authority in {path}: give ca.pem to every member, keep ca.key here");
            return ExitCode.Ok;
        });
        return verb;
    }

    private static Command Issue()
    {
        var name = new Argument<string>("NAME") { Description = "name of the agent, controller, operator or broker" };
        var folder = Folder();
        var days = Days();
        var server = new Option<bool>("--server") { Description = "the certificate is for a broker; name its hosts with --san" };
        var hosts = new Option<string[]>("--san")
        {
            Description = "host name or address of the broker; can be given several times",
            HelpName = "HOST",
        };
        var verb = new Command("issue", "Create the first certificate for a name.") { name, server, hosts, days, folder };
        verb.SetAction(parsed =>
        {
            var authority = PrivateAuthority.Open(parsed.GetValue(folder)!, TimeProvider.System); // The option has a default.
            Show(
                parsed,
                authority.Issue(
                    new IdentityRequest(parsed.GetValue(name)!) // The argument is required.
                    {
                        IsServer = parsed.GetValue(server),
                        Hosts = parsed.GetValue(hosts) ?? [],
                        Lifetime = TimeSpan.FromDays(parsed.GetValue(days)),
                    }
                )
            );
            return ExitCode.Ok;
        });
        return verb;
    }

    private static Command Rotate()
    {
        var name = new Argument<string>("NAME") { Description = "name in the certificate" };
        var folder = Folder();
        var days = Days();
        var verb = new Command("rotate", "Replace a certificate and its key. The former certificate stays valid until it expires.")
        {
            name,
            days,
            folder,
        };
        verb.SetAction(parsed =>
        {
            var authority = PrivateAuthority.Open(parsed.GetValue(folder)!, TimeProvider.System); // The option has a default.
            Show(parsed, authority.Rotate(parsed.GetValue(name)!, TimeSpan.FromDays(parsed.GetValue(days)))); // An argument is required.
            return ExitCode.Ok;
        });
        return verb;
    }

    private static Command List()
    {
        var folder = Folder();
        var verb = new Command("list", "List all certificates with their serial numbers and expiry dates.") { folder };
        verb.SetAction(parsed =>
        {
            var table = Terminal.Table("name", "for", "serial", "expires", "");
            // The option has a default.
            foreach (var identity in PrivateAuthority.Open(parsed.GetValue(folder)!, TimeProvider.System).List())
            {
                var state =
                    identity.Expires < TimeProvider.System.GetUtcNow() ? "expired"
                    : identity.KeyFile is null ? "replaced"
                    : CertificateLife.EndsSoon(identity.Issued, identity.Expires, TimeProvider.System.GetUtcNow()) ? "ends soon: rotate it"
                    : string.Empty;
                var use = identity.IsServer ? $"broker at {string.Join(", ", identity.Hosts)}" : "client";
                table.AddRow(Terminal.Cell(identity.Name), Terminal.Cell(use), identity.Serial, $"{identity.Expires.UtcDateTime:u}", state);
            }

            Terminal.Show(parsed.InvocationConfiguration.Output, table);
            return ExitCode.Ok;
        });
        return verb;
    }

    private static Command Password()
    {
        var name = new Argument<string>("NAME") { Description = "user name: the name of an agent, controller or operator" };
        var secret = new Option<string>("--password-file")
        {
            Description = "file whose first line is the password",
            Required = true,
            HelpName = "FILE",
        };
        var book = new Option<string>("--out")
        {
            Description = "the broker's password file; the command adds the user or changes the password",
            DefaultValueFactory = _ => "passwords",
            HelpName = "FILE",
        };
        secret.Validators.Add(RunOptionChecks.PasswordFile);
        var verb = new Command(
            "password",
            "Set a user's password, for fleets without certificates. Mosquitto and the broker that FlameEdge starts read the file."
        )
        {
            name,
            secret,
            book,
        };
        verb.SetAction(parsed =>
        {
            var user = parsed.GetValue(name)!;
            var file = parsed.GetValue(book)!; // The argument is required, and the option has a default.
            new PasswordBook(file).Set(user, FirstLine(parsed.GetValue(secret)!)); // The option is required.
            parsed.InvocationConfiguration.Output.WriteLine($"{user} has a password in {file}");
            return ExitCode.Ok;
        });
        return verb;
    }

    private static string FirstLine(string file)
    {
        try
        {
            return PasswordText.Read(file);
        }
        catch (Exception exception) when (exception is IOException or UnauthorizedAccessException)
        {
            throw new StateException($"the password file {file} cannot be read: {exception.Message}", exception);
        }
    }

    private static void Show(ParseResult parsed, IssuedIdentity issued) =>
        parsed.InvocationConfiguration.Output.WriteLine(
            $"{issued.Name}: {issued.CertificateFile} and {issued.KeyFile}, serial {issued.Serial}, until {issued.Expires.UtcDateTime:u}"
        );
}
