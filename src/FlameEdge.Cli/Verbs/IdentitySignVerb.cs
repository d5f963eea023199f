using System.CommandLine;
using FlameEdge.Agent;
using FlameEdge.Channels;
using FlameEdge.Diagnostics;
using FlameEdge.Mqtt;
using FlameEdge.Mqtt.Signing;
using FlameEdge.Topology;
using Microsoft.Extensions.Logging.Abstractions;

namespace FlameEdge.Cli.Verbs;

/// <summary><c>identity sign</c>: signs a message that another MQTT client sends.</summary>
internal static class IdentitySignVerb
{
    public static Command Create()
    {
        var topic = new Option<string>("--topic")
        {
            Description = "topic of the message, without the prefix, such as fleet/press-1/config",
            Required = true,
            HelpName = "TOPIC",
        };
        var certificate = new Option<string>("--cert-file")
        {
            Description = "PEM file with the signer's certificate",
            Required = true,
            HelpName = "FILE",
        };
        var key = new Option<string>("--key-file")
        {
            Description = "PEM file with the private key of that certificate",
            Required = true,
            HelpName = "FILE",
        };
        var verb = new Command(
            "sign",
            "Sign a JSON message from standard input, so that you can send it with an MQTT client such as mosquitto_pub."
        )
        {
            topic,
            certificate,
            key,
        };
        verb.SetAction(
            async (parsed, cancellationToken) =>
            {
                var place = parsed.GetValue(topic)!; // The option is required.
                RequireSigned(place);
                var options = new MqttOptions { CertificateFile = parsed.GetValue(certificate), KeyFile = parsed.GetValue(key) };
                var credentials = new Credentials(options, TimeProvider.System);
                Check(credentials);
                using var signer = new NoticeSigner(credentials, TimeProvider.System, NullLogger.Instance);
                var text = await ReadAsync(cancellationToken);
                if (SignedText.Body(text) is null || SignedText.Split(text) is not null)
                {
                    throw new TopologyException("nothing is signed: standard input must be one JSON object that has no signature yet");
                }

                var signed = signer.Sign(place, text)
                    ?? throw new TopologyException(
                        $"nothing is signed: the key in {options.KeyFile} is not on the curve P-256; 'flame-edge identity issue' makes such keys"
                    );
                await parsed.InvocationConfiguration.Output.WriteLineAsync(
                    System.Text.Encoding.UTF8.GetString(signed),
                    CancellationToken.None
                );
                return ExitCode.Ok;
            }
        );
        return verb;
    }

    private static void RequireSigned(string place)
    {
        if (
            new TopicScheme("any").Read($"any/{place}")
                is not NoticeTopic
                {
                    Topic: { Agent: { } name, Kind: BulletinKind.Config or BulletinKind.Task or BulletinKind.Desired } notice
                }
            || !SafeName.IsSafe(name.Value)
            || notice.Job is { } job && !SafeName.IsSafe(job.Value)
        )
        {
            throw new TopologyException(
                $"--topic '{place}' is not a topic for signed messages: write it without the prefix, such as fleet/press-1/config or job/my-job/desk/desired"
            );
        }
    }

    private static void Check(Credentials credentials)
    {
        try
        {
            credentials.Check();
        }
        catch (CredentialsException exception)
        {
            throw new TopologyException(exception.Message, exception);
        }
    }

    private static async Task<byte[]> ReadAsync(CancellationToken cancellationToken)
    {
        var text = new byte[BulletinTopic.MaximumConfigBytes + 1];
        await using var input = Console.OpenStandardInput();
        var length = await input.ReadAtLeastAsync(text, text.Length, throwOnEndOfStream: false, cancellationToken);
        return length <= BulletinTopic.MaximumConfigBytes
            ? text[..length]
            : throw new TopologyException(
                $"standard input has more than the {BulletinTopic.MaximumConfigBytes >> 10} KiB that a configuration may have"
            );
    }
}
