using System.CommandLine;
using FlameEdge.Agent;
using FlameEdge.Diagnostics;
using FlameEdge.Mqtt.Identity;

namespace FlameEdge.Cli.Verbs;

/// <summary><c>identity approve</c>: issues a certificate for a gateway that has made its own key.</summary>
internal static class IdentityApproveVerb
{
    public static Command Create(Option<string> folder, Option<double> days)
    {
        var name = new Argument<string>("NAME") { Description = "name of the gateway; the request must have the same" };
        var file = new Argument<string>("REQUEST") { Description = "file with the signing request that 'flame-edge-agent enrol' printed" };
        var replace = new Option<bool>("--replace") { Description = "approve it although the name has a valid certificate" };
        var verb = new Command("approve", "Create a certificate for a signing request. The key stays on the gateway.")
        {
            name,
            file,
            replace,
            days,
            folder,
        };
        verb.SetAction(parsed =>
        {
            var authority = PrivateAuthority.Open(parsed.GetRequiredValue(folder), TimeProvider.System);
            var request = Read(parsed.GetRequiredValue(file));
            var wanted = new IdentityRequest(parsed.GetRequiredValue(name)) { Lifetime = TimeSpan.FromDays(parsed.GetValue(days)) };
            var issued = authority.Approve(wanted, request, parsed.GetValue(replace));
            parsed.InvocationConfiguration.Output.WriteLine(
                $"{issued.Name}: {issued.CertificateFile} for key {SigningRequest.FingerprintOf(request.Key)}, "
                    + $"until {issued.Expires.UtcDateTime:u}"
            );
            return ExitCode.Ok;
        });
        return verb;
    }

    private static SigningRequest Read(string file)
    {
        try
        {
            using var reader = File.OpenText(file);
            var text = new char[SigningRequest.MaxLength + 1];
            return SigningRequest.Read(new string(text, 0, reader.ReadBlock(text)))
                ?? throw new TopologyException($"{file} is not {SigningRequest.Form}; 'flame-edge-agent enrol' prints one");
        }
        catch (Exception exception) when (exception is IOException or UnauthorizedAccessException or ArgumentException)
        {
            throw new StateException($"the request {file} cannot be read: {exception.Message}", exception);
        }
    }
}
