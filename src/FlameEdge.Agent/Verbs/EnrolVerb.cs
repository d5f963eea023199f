using System.CommandLine;
using System.Security.Cryptography.X509Certificates;
using FlameEdge.Diagnostics;
using FlameEdge.Mqtt.Identity;
using FlameEdge.Topology;

namespace FlameEdge.Agent.Verbs;

/// <summary><c>enrol</c> creates a new agent's key, and a signing request for the operator.</summary>
internal static class EnrolVerb
{
    public static Command Create()
    {
        var name = new Argument<string>("NAME") { Description = "name of the agent" };
        var keyFile = new Option<string>("--key-file")
        {
            Description = "file for the private key; if the file exists, its key is used",
            Required = true,
            HelpName = "FILE",
        };
        var verb = new Command("enrol", "Create this gateway's key, and print a signing request for 'flame-edge identity approve'.")
        {
            name,
            keyFile,
        };
        verb.SetAction(parsed =>
        {
            var agent = parsed.GetRequiredValue(name);
            var file = parsed.GetRequiredValue(keyFile);
            if (!SafeName.IsSafe(agent))
            {
                throw new TopologyException($"'{agent}' cannot be an agent's name: use 1 to {SafeName.MaxLength} of a-z, 0-9 and dashes");
            }

            using var key = OwnKey.ReadOrCreate(file);
            var streams = parsed.InvocationConfiguration;
            streams.Output.WriteLine(SigningRequest.Write(agent, key));
            streams.Error.WriteLine($"{agent}: key {SigningRequest.FingerprintOf(new PublicKey(key))} in {file}; keep that file here");
            return ExitCode.Ok;
        });
        return verb;
    }
}
