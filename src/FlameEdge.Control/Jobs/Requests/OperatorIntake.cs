using System.Text.Json;
using FlameEdge.Channels;
using FlameEdge.Control.Fleet;
using FlameEdge.Control.Jobs.Controlling;
using FlameEdge.Control.Jobs.Listening;
using FlameEdge.Topology;

namespace FlameEdge.Control.Jobs.Requests;

/// <summary>Reads the operators' requests to the controller and to its jobs.</summary>
internal sealed class OperatorIntake(ControllerCore core)
{
    private const string NoOperator = "it was sent as an operator, but the policy lists no operator of this name";
    private const string Repeated = "it was sent before, or it is older than the last request";

    /// <summary>Handles a message with the controller's configuration.</summary>
    /// <returns>Why the message is ignored; null if it was accepted.</returns>
    public string? TakeConfig(Bulletin notice, Moment now)
    {
        notice = core.ConfigSignature?.Recognize(notice) ?? notice;
        if (core.Senders.RequireSigned)
        {
            var signer = notice.Signature?.Signer ?? string.Empty;
            if (core.Senders.SignatureFault(notice.Signature, signer) is { } fault)
            {
                return fault;
            }

            if (!core.Senders.MayOperate(signer))
            {
                return NoOperator;
            }
        }

        if (notice.Signature is { Signer: { } writer, Number: var number } && core.Senders.MayOperate(writer))
        {
            if (core.Senders.RequireSigned && number < core.ConfigNumber)
            {
                return Repeated;
            }

            core.ConfigNumber = Math.Max(number, core.ConfigNumber ?? 0);
            core.ConfigSignature = new(writer, notice.Signature.Hash);
        }

        var json = notice.Json.Span;
        if ((json.IsEmpty ? new() : FleetJson.Read(json, FleetJson.Default.ControllerConfig)) is not { } config)
        {
            return NoticeIntake.Unreadable;
        }

        var replaced = (config.Replaced ?? new Dictionary<string, string>(StringComparer.Ordinal)).Where(pair =>
            SafeName.IsSafe(pair.Key) && SafeName.IsSafe(pair.Value) && pair.Key != pair.Value
        );
        core.Roster.Replace(replaced.ToDictionary(StringComparer.Ordinal), now);
        core.Roster.Drain(config.Draining.Where(SafeName.IsSafe));
        core.Roster.Retire(
            (config.Forgotten ?? new Dictionary<string, bool>(StringComparer.Ordinal))
                .Where(agent => SafeName.IsSafe(agent.Key))
                .ToDictionary(StringComparer.Ordinal),
            now
        );
        return null;
    }

    /// <summary>Handles an operator's request for a job.</summary>
    /// <returns>Why the message is ignored; null if it was accepted.</returns>
    public string? TakeRequest(string job, string from, Bulletin notice, Moment now)
    {
        if (!core.Senders.MayOperate(from))
        {
            return NoOperator;
        }

        if (core.Senders.SignatureFault(notice.Signature, from) is { } fault)
        {
            return fault;
        }

        if (
            notice.Signature is { Number: var number } signature
            && signature.Signer == from
            && !core.Numbers.Take(from, number)
            && core.Senders.RequireSigned
        )
        {
            return Repeated;
        }

        if (ReadRequest(notice.Json.Span) is not { } wish)
        {
            return NoticeIntake.Unreadable;
        }

        if (wish.State != "read")
        {
            core.Requests.Take(job, from, wish, now);
        }
        else if (core.Lives.ContainsKey(job))
        {
            core.ChannelMembers.Admit(job, from, now);
        }

        return null;
    }

    private static DesiredJob? ReadRequest(ReadOnlySpan<byte> json)
    {
        if (FleetJson.Read(json, FleetJson.Default.DesiredJob) is { } wish)
        {
            return wish.Text is null or { ValueKind: JsonValueKind.Object } ? wish : null;
        }

        return FleetJson.Read(json, FleetJson.Default.JsonObject) is { } text && text.ContainsKey("job") && !text.ContainsKey("state")
            ? new DesiredJob { State = "running", Text = JsonSerializer.SerializeToElement(text, FleetJson.Default.JsonObject) }
            : null;
    }
}
