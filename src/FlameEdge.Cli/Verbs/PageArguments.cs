using System.CommandLine;

namespace FlameEdge.Cli.Verbs;

/// <summary>The options of <c>view</c> and <c>watch</c> for the page's address, password and TLS.</summary>
internal sealed class PageArguments
{
    private readonly Option<int?> _port = new("--port") { HelpName = "PORT" };
    private readonly Option<string> _address = new("--address")
    {
        Description =
            "address at which browsers reach the dashboard; 0.0.0.0 for all of this machine. "
            + "Any address except 127.0.0.1 and ::1 needs TLS, and a password or people",
        DefaultValueFactory = _ => "127.0.0.1",
        HelpName = "IP",
    };

    private readonly Option<string?> _password = FileOption(
        "--page-password-file",
        "file whose first line is the password that browsers ask for"
    );
    private readonly Option<string?> _certificate = FileOption("--page-cert-file", "PEM file with the dashboard's certificate, for TLS");
    private readonly Option<string?> _key = FileOption("--page-key-file", "PEM file with the key of that certificate");
    private readonly Option<string?> _people = PeopleOption();
    private readonly Option<bool> _newKey = new("--new-page-key")
    {
        Description = "change the key in the dashboard's address; browsers with the old one lose their access, and people log in again",
    };

    /// <param name="verb">The verb to which the options are added.</param>
    /// <param name="defaultPort">Describes the verb's default port in the help text.</param>
    /// <param name="isOfService">True to leave out the file of people, which the service keeps in its own folder.</param>
    public PageArguments(Command verb, string defaultPort, bool isOfService = false)
    {
        _port.Description = $"port of the dashboard; 0 for a free one. By default {defaultPort}";
        Option[] all = [_port, _address, _password, _certificate, _key, _newKey];
        Array.ForEach(isOfService ? all : [.. all, _people], verb.Add);
    }

    /// <summary>The option for the file of logins.</summary>
    public static Option<string?> PeopleOption() =>
        FileOption("--people-file", "file with the dashboard's logins; by default flame-edge/people");

    /// <summary>Reads the options.</summary>
    public PageSettings Read(ParseResult parsed) =>
        new(parsed.GetValue(_port))
        {
            Address = parsed.GetValue(_address),
            IsAddressGiven = parsed.GetResult(_address) is { Implicit: false },
            PasswordFile = parsed.GetValue(_password),
            CertificateFile = parsed.GetValue(_certificate),
            KeyFile = parsed.GetValue(_key),
            PeopleFile = parsed.GetValue(_people),
            HasNewKey = parsed.GetValue(_newKey),
        };

    private static Option<string?> FileOption(string name, string description) =>
        new(name) { Description = description, HelpName = "FILE" };
}
