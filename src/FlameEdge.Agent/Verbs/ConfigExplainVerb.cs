using System.CommandLine;
using System.Text.Json;
using System.Text.Json.Serialization;
using FlameEdge.Agent.Configuration;
using FlameEdge.Agent.Output;
using FlameEdge.Agent.Serving;
using FlameEdge.Channels;
using FlameEdge.Diagnostics;
using FlameEdge.JobFile.Reading;
using FlameEdge.Mqtt;
using FlameEdge.Running;
using FlameEdge.Topology;
using Microsoft.Extensions.Logging.Abstractions;

namespace FlameEdge.Agent.Verbs;

/// <summary><c>config explain</c>: every key of an agent's configuration, its value, and which layer it comes from.</summary>
internal static class ConfigExplainVerb
{
    private static readonly TimeSpan s_readBound = TimeSpan.FromSeconds(3);

    public static Command Create(HostParts parts)
    {
        var verb = new Command("explain", "Show every key of an agent's configuration, its value, and where the value comes from.");
        var arguments = new ServeArguments(verb);
        var format = new Option<string>("--format") { Description = "format of the output", DefaultValueFactory = _ => "table" };
        format.AcceptOnlyFromAmong("table", "json");
        var asks = new Option<bool>("--broker-config")
        {
            Description =
                "ask the broker for the configuration that was published for the agent; "
                + "by default the last one that the agent received is read from its state folder",
        };
        verb.Add(format);
        verb.Add(asks);
        verb.SetAction(
            async (parsed, cancellationToken) =>
            {
                var local = arguments.Read(parsed, parts.Roles.Kinds);
                var settings = local.Settings;
                var policy = settings.Policy is { } path ? AgentPolicy.Read(path) : new AgentPolicy();
                var json = parsed.GetValue(asks) ? await AskAsync(settings, cancellationToken) : RemoteConfiguration.Kept(settings);
                var (whole, report) = TopicConfiguration.Of(local, local, policy, json, RemoteConfiguration.Kept(settings));
                var refused = report.Refused.Select(key => $"config topic: {key.Key} is refused: {key.Why}");
                foreach (var problem in local.Faults.Concat(refused))
                {
                    await parsed.InvocationConfiguration.Error.WriteLineAsync(problem, CancellationToken.None);
                }

                Write(parsed.InvocationConfiguration.Output, Explain(whole), parsed.GetValue(format) == "json");
                return local.Faults.Count == 0 ? ExitCode.Ok : ExitCode.BadJob;
            }
        );
        return new Command("config", "Look at the configuration of an agent.") { verb };
    }

    private static List<ExplainedKey> Explain(AgentConfiguration configuration) =>
        [
            .. ConfigKeys.All.SelectMany(key =>
                configuration
                    .Values.Where(value => key.Is(value.Key))
                    .OrderBy(value => value.Key, StringComparer.Ordinal)
                    .Select(value => new ExplainedKey(value.Key, TextOf(configuration, value.Key), value.Value.Layer, value.Value.Place))
                    .DefaultIfEmpty(
                        new ExplainedKey(key.Path, key.Path == "name" ? configuration.Settings.Name : key.Default, "default", null)
                    )
            ),
        ];

    // A faulty list of webhooks or a faulty heartbeat may contain an address instead of a file name, so it is hidden.
    private static string TextOf(AgentConfiguration configuration, string key) =>
        ConfigKeys.Find(key) is { IsSecret: true } && configuration.Problems.Any(problem => problem.Key == key)
            ? "***"
            : Passwords.Hide(ConfigText.Plain(configuration.Values[key].Node));

    private static void Write(TextWriter output, List<ExplainedKey> keys, bool isJson)
    {
        if (isJson)
        {
            output.WriteLine(JsonSerializer.Serialize(keys, ExplainJson.Default.ListExplainedKey));
            return;
        }

        var key = keys.Max(line => line.Key.Length);
        var value = Math.Min(48, keys.Max(line => line.Value.Length));
        foreach (var line in keys)
        {
            output.WriteLine(
                $"{line.Key.PadRight(key)}  {line.Value.PadRight(value)}  {line.Layer}{(line.Place is null ? string.Empty : $" {line.Place}")}"
            );
        }
    }

    // Connects as a separate client of the same user, because the agent may be connected under its own name.
    private static async Task<ReadOnlyMemory<byte>> AskAsync(AgentSettings settings, CancellationToken cancellationToken)
    {
        using var loggers = new Loggers(TextWriter.Null);
        var parts = new AgentParts(HostParts.Of(null, null), new AgentPolicy(), ProfileFile.Read(settings.Profile), Hardware.Measure("/"));
        var options = parts.MqttOf(settings);
        options.User ??= options.PasswordFile is null ? null : settings.Name;
        var asking = new AgentId($"{settings.Name[..Math.Min(settings.Name.Length, 27)]}-explain");
        await using var session = await MqttSession.ConnectAsync(
            options,
            asking,
            TimeProvider.System,
            NullLoggerFactory.Instance,
            cancellationToken
        );
        var notice = await session.Bulletin.ReadAsync(
            BulletinTopic.OfFleet(new AgentId(settings.Name), BulletinKind.Config),
            s_readBound,
            cancellationToken
        );
        return notice?.Json ?? ReadOnlyMemory<byte>.Empty;
    }
}

/// <summary>One line of the output: a key, its value and its source.</summary>
/// <param name="Key">The key.</param>
/// <param name="Value">Its value, or its default in words.</param>
/// <param name="Layer"><c>default</c>, <c>file</c>, <c>drop-in</c>, <c>environment</c>, <c>command line</c> or <c>topic</c>.</param>
/// <param name="Place">File and line, variable or option.</param>
internal sealed record ExplainedKey(string Key, string Value, string Layer, string? Place);

/// <summary>JSON of explained keys, generated ahead of time.</summary>
[JsonSourceGenerationOptions(
    GenerationMode = JsonSourceGenerationMode.Metadata,
    PropertyNamingPolicy = JsonKnownNamingPolicy.CamelCase,
    DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull,
    WriteIndented = true
)]
[JsonSerializable(typeof(List<ExplainedKey>))]
internal sealed partial class ExplainJson : JsonSerializerContext;
