using System.CommandLine;
using System.Text;
using FlameEdge.Client.Jobs;
using FlameEdge.Diagnostics;
using FlameEdge.Topology;

namespace FlameEdge.Cli.Operating;

/// <summary>
/// Looks after the configuration when a gateway is replaced, retired or taken back. A fault is a warning and changes no exit code, because
/// the retirement itself has succeeded.
/// </summary>
internal sealed class ConfigHandover(OperatorSession session, RetiredTexts retired, TimeSpan timeout, InvocationConfiguration streams)
{
    private static readonly ConfigChange s_noChange = ConfigChange.Of([], []);

    public static async Task<ConfigHandover> OpenAsync(
        OperatorSession session,
        TimeSpan timeout,
        InvocationConfiguration streams,
        CancellationToken cancellationToken
    ) => new(session, await RetiredTexts.OpenAsync(session, cancellationToken), timeout, streams);

    /// <summary>Rejects an unknown name. The controller remembers a retired gateway also if the broker has lost the list.</summary>
    /// <exception cref="TopologyException">There is no such agent.</exception>
    public async Task RequireAsync(ControllerConfigs configs, string agent, CancellationToken cancellationToken)
    {
        if (configs.Knows(agent))
        {
            return;
        }

        if (!SafeName.IsSafe(agent) || await retired.AskAsync(agent, isRetired: null, cancellationToken) is not { IsRetired: true })
        {
            configs.Require(agent);
        }
    }

    /// <summary>Reads the configuration of a gateway before it is retired: from the broker, the gateway or the controller.</summary>
    public async Task<PostedConfig> ReadAsync(string agent, CancellationToken cancellationToken)
    {
        var posted = await ConfigTexts.ReadNamedAsync(session, [agent], cancellationToken);
        if (!posted[0].IsLost)
        {
            return posted[0].Json.IsEmpty ? await retired.FindAsync(posted[0], cancellationToken) ?? posted[0] : posted[0];
        }

        var text = (await ConfigTexts.CompleteAsync(session, posted, timeout, cancellationToken))[0];
        if (text.IsLost || text.SignatureFault(session.Senders) is not null)
        {
            // A gateway must not choose what an operator signs.
            Warn(
                $"{agent} uses a configuration that this broker no longer has, so it is neither copied nor kept. "
                    + "The text is config.json in the agent's state folder; `flame-edge fleet config --from FILE` publishes it"
            );
            return posted[0];
        }

        // The controller keeps what it finds on the topic.
        await ConfigPosting.PostAsync(session, [text], s_noChange, static own => own.Json, cancellationToken);
        return text;
    }

    /// <summary>Posts a gateway's text for its replacement, unless that has one. Returns the posted text by name, or null.</summary>
    public async Task<Dictionary<string, byte[]>?> CopyAsync(PostedConfig text, PostedConfig heir, CancellationToken cancellationToken)
    {
        if (text.IsLost || text.Json.IsEmpty || HasOwn(heir))
        {
            return null;
        }

        var fault = text.SignatureFault(session.Senders);
        try
        {
            if (fault is null)
            {
                return await ConfigPosting.PostAsync(session, [heir], s_noChange, _ => text.RequireObject(), cancellationToken);
            }
        }
        catch (TopologyException exception)
        {
            fault = exception.Message;
        }

        Warn(
            $"{heir.Agent} does not get the configuration of {text.Agent}: {fault}. Check it with `flame-edge fleet config {text.Agent}`, "
                + $"then copy it with {Like(heir.Agent, text.Agent)}"
        );
        return null;
    }

    /// <summary>Reports which configuration a replacement has, after the former gateway was retired.</summary>
    /// <param name="copy">The result of <see cref="CopyAsync"/>.</param>
    public async Task ReportCopyAsync(
        PostedConfig text,
        PostedConfig heir,
        Dictionary<string, byte[]>? copy,
        CancellationToken cancellationToken
    )
    {
        if (copy is not null)
        {
            streams.Output.WriteLine($"{heir.Agent} gets the configuration of {text.Agent}");

            // The warnings are about items that a change removes, which a new gateway does not have.
            var quiet = new InvocationConfiguration { Output = streams.Output, Error = heir.IsAnnounced ? streams.Error : TextWriter.Null };
            await ConfigPosting.ReportAsync(session, [heir], copy, timeout, quiet, cancellationToken);
            return;
        }

        if (text is { IsLost: false, Json.IsEmpty: true })
        {
            streams.Output.WriteLine($"no configuration is published for {text.Agent}, so none is copied");
        }
        else if (HasOwn(heir))
        {
            var isSame = heir.Json.Span.SequenceEqual(text.Json.Span);
            streams.Output.WriteLine($"{heir.Agent} keeps its own configuration{(isSame ? $", which equals that of {text.Agent}" : "")}");
        }

        await ReportKeptAsync(text, cancellationToken);
    }

    /// <summary>Waits until the controller has stored the text of a gateway that was retired, and reports that.</summary>
    public async Task ReportKeptAsync(PostedConfig text, CancellationToken cancellationToken)
    {
        if (text.IsLost || text.Json.IsEmpty)
        {
            return;
        }

        var agent = text.Agent;
        var answer = await retired.AskAsync(agent, isRetired: true, cancellationToken);
        if (retired.TextOf(text, answer) is not null)
        {
            streams.Output.WriteLine(
                $"controller '{session.Controller}' keeps the configuration of {agent}, for `flame-edge fleet forget {agent} --undo` "
                    + $"and {Like("NEW", agent)}"
            );
            return;
        }

        var why = answer is null ? $"has not confirmed within {timeout.TotalSeconds:0.#} s that it keeps it" : "does not keep it";
        Warn(
            $"{agent} had a configuration, and controller '{session.Controller}' {why}. To publish it again, save the next line as FILE, "
                + $"and run `flame-edge fleet config {agent} --from FILE`"
        );
        streams.Error.WriteLine($"{{\"{agent}\":{Encoding.UTF8.GetString(text.Json.Span)}}}");
    }

    /// <summary>Waits until the controller has posted the text of a gateway that was taken back, and reports what the broker has.</summary>
    public async Task ReportReturnAsync(string agent, CancellationToken cancellationToken)
    {
        var answer = await retired.AskAsync(agent, isRetired: false, cancellationToken);
        var text = (await ConfigTexts.ReadNamedAsync(session, [agent], cancellationToken))[0];
        if (text.Json.IsEmpty && answer is { Message: null })
        {
            streams.Output.WriteLine($"no configuration is published for {agent}, and {retired.WhyNone}");
        }
        else if (text.Json.IsEmpty)
        {
            var why = answer is null ? retired.WhyNone : $"controller '{session.Controller}' has not published it yet; see its log";
            Warn($"no configuration is published for {agent}: {why}");
        }
        else if (session.Senders.RequireSigned && text.Signature?.Signer is null)
        {
            Warn(
                $"the configuration of {agent} is published without a currently valid signature, so an agent with a new disk refuses it. "
                    + $"Check it with `flame-edge fleet config {agent}`, then sign it with {Like(agent, agent)}"
            );
        }
        else
        {
            streams.Output.WriteLine($"the configuration of {agent} is published");
        }
    }

    private static bool HasOwn(PostedConfig agent) => agent.IsLost || !agent.Json.IsEmpty;

    private static string Like(string agent, string model) => $"`flame-edge fleet config {agent} --like {model}`";

    private void Warn(string text) => streams.Error.WriteLine($"warning: {text}");
}
