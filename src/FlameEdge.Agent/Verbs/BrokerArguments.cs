using System.CommandLine;
using FlameEdge.Agent.Settings;
using FlameEdge.Mqtt;

namespace FlameEdge.Agent.Verbs;

/// <summary>
/// The options for the broker's address and the login, shared by all verbs that need a broker. Secrets are passed only as files.
/// </summary>
internal sealed class BrokerArguments
{
    /// <summary>The help text of <c>--cluster</c>.</summary>
    public const string ClusterHelp = "the one address of --broker is a load balancer in front of a cluster";

    private readonly Option<BrokerList?> _broker;
    private readonly Option<bool> _cluster = new("--cluster") { Description = ClusterHelp };
    private readonly Option<string> _prefix = new("--prefix")
    {
        Description = "first level of every topic of FlameEdge",
        DefaultValueFactory = _ => "flameedge",
        HelpName = "NAME",
    };
    private readonly Option<string?> _user = new("--user")
    {
        Description = "user name at the broker; by default this program's own name, if there is a password",
        HelpName = "NAME",
    };
    private readonly Option<string?> _passwordFile = new("--password-file")
    {
        Description = "file whose first line is the password",
        HelpName = "FILE",
    };
    private readonly Option<string?> _caFile = new("--ca-file")
    {
        Description = "PEM file with the authorities that may have issued the broker's certificate; by default those of the system",
        HelpName = "FILE",
    };
    private readonly Option<string?> _certificateFile = new("--cert-file")
    {
        Description = "PEM file with this program's own certificate, for brokers that ask for one",
        HelpName = "FILE",
    };
    private readonly Option<string?> _keyFile = new("--key-file")
    {
        Description = "PEM file with the private key of that certificate",
        HelpName = "FILE",
    };
    private readonly Option<string> _protocol = new("--protocol")
    {
        Description = "version of MQTT; auto takes 5, or 3.1.1 if the broker does not know 5",
        DefaultValueFactory = _ => "auto",
    };
    private readonly Option<string?> _profile = new("--broker-profile")
    {
        Description =
            "file that describes what the broker can do, written by 'flame-edge broker probe'; by default it follows the MQTT standard",
        HelpName = "FILE",
    };

    /// <summary>Adds the broker options to a verb.</summary>
    /// <param name="isRequired">True if the verb always needs a broker.</param>
    /// <param name="isArgument">True if the verb takes the address in another way.</param>
    /// <param name="otherwise">Help text on what happens if no broker is named.</param>
    /// <param name="hasSettings">True if environment variables and a settings file can supply missing options.</param>
    public BrokerArguments(Command verb, bool isRequired = true, bool isArgument = false, string otherwise = "", bool hasSettings = true)
    {
        _broker = new("--broker")
        {
            Description = $"address of the broker: {BrokerList.Form}{otherwise}",
            Required = isRequired,
            HelpName = "URL",
            CustomParser = RunOptionChecks.Brokers,
        };
        _prefix.Validators.Add(RunOptionChecks.Prefix);
        _passwordFile.Validators.Add(RunOptionChecks.PasswordFile);
        _protocol.AcceptOnlyFromAmong("auto", "5", "3.1.1");
        if (!isArgument)
        {
            verb.Add(_broker);
        }

        if (hasSettings)
        {
            verb.Add(new SettingsOption());
        }

        foreach (
            var option in new Option[] { _prefix, _user, _passwordFile, _caFile, _certificateFile, _keyFile, _protocol, _profile, _cluster }
        )
        {
            verb.Add(option);
        }
    }

    /// <summary>True if a broker is named.</summary>
    public bool IsGiven(ParseResult parsed) => parsed.GetValue(_broker) is not null;

    /// <summary>The first level of every topic.</summary>
    public string Prefix(ParseResult parsed) => parsed.GetValue(_prefix)!; // The option has a default, so it is not null.

    /// <summary>Reads the options, for a verb that takes the broker's address in another way.</summary>
    public MqttOptions Read(ParseResult parsed, BrokerList address)
    {
        var options = Read(parsed);
        options.Brokers = address;
        return options;
    }

    /// <summary>Reads the options. Absent ones have their defaults.</summary>
    public MqttOptions Read(ParseResult parsed)
    {
        var options = new MqttOptions
        {
            Prefix = Prefix(parsed),
            User = parsed.GetValue(_user),
            PasswordFile = parsed.GetValue(_passwordFile),
            CaFile = parsed.GetValue(_caFile),
            CertificateFile = parsed.GetValue(_certificateFile),
            KeyFile = parsed.GetValue(_keyFile),
            Protocol = parsed.GetValue(_protocol)!, // The option has a default, so it is not null.
            BrokerProfile = parsed.GetValue(_profile),
            IsCluster = parsed.GetValue(_cluster),
        };
        options.Brokers = parsed.GetValue(_broker) ?? options.Brokers;
        return options;
    }
}
