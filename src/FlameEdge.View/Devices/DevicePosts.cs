using FlameEdge.Live.Answers;
using FlameEdge.Live.People;
using FlameEdge.View.People;
using FlameEdge.View.Serving;
using Microsoft.AspNetCore.Http;

namespace FlameEdge.View.Devices;

/// <summary>Forwards answers, labels and commands from the page to the agents.</summary>
/// <remarks>Only a login gives them a name. No text of a request can.</remarks>
internal sealed class DevicePosts(DeviceBoard board, FlameEdgeClient client, PageRequests requests)
{
    /// <summary>Forwards the answer to a device's question or, if there is none, to its alarm.</summary>
    public async Task AnswerAsync(HttpContext context)
    {
        if (await PageRequests.ReadAsync(context, DeviceJson.Default.DeviceRequest) is not { } request)
        {
            return;
        }

        await PostAsync(context, request.Id, request.Answer, (device, answer, token) => request switch
            {
                // The id ties the answer to this alarm, even if the alarm has ended meanwhile.
                { Alarm: { } alarm } => SendAsync(device, request.TextOf(alarm, answer, NameOf(context)), token),
                { Question: { } question } when question != device.Question?.Id => throw new ArgumentException(
                    "This question is closed, and your answer was not sent. Look at the device again.",
                    nameof(answer)
                ),
                // The agent would read a plain answer that begins with a brace as JSON, which can hold a name.
                _ when !request.IsPlain || NameOf(context) is not null || answer.TrimStart().StartsWith('{') => SendAsync(
                    device,
                    request.TextOf(request.Question, answer, NameOf(context)),
                    token
                ),
                { Question: null } => SendAsync(device, answer, token),
                _ => client.AnswerAsync(device, answer, token),
            });
    }

    /// <summary>Forwards a command to a device's monitor.</summary>
    public async Task CommandAsync(HttpContext context)
    {
        if (await PageRequests.ReadAsync(context, DeviceJson.Default.DeviceRequest) is { } request)
        {
            await PostAsync(context, request.Id, request.Command, (device, command, token) =>
                SendCommandAsync(context, device, command, token)
            );
        }
    }

    /// <summary>Forwards a label for a period within the last days.</summary>
    public async Task LabelAsync(HttpContext context)
    {
        if (await PageRequests.ReadAsync(context, DeviceJson.Default.LabelRequest) is not { } request)
        {
            return;
        }

        if (request is { From: { } from, To: { } to })
        {
            await PostAsync(context, request.Id, request.Label, (device, label, token) =>
                from < to
                    ? SendAsync(device, request.TextOf(from, to, label, NameOf(context)), token)
                    : throw new ArgumentException("The time must end after it begins", nameof(label))
            );
        }
        else
        {
            await PageRequests.RefuseAsync(context);
        }
    }

    private static string? NameOf(HttpContext context) => Visitor.Of(context)?.Name;

    // A class belongs to the dataset on all gateways. Only a live job would pass the change on.
    private Task SendCommandAsync(HttpContext context, LiveDevice device, string command, CancellationToken cancellationToken)
    {
        if (SignedCommand.Read(command).By is not null)
        {
            throw new ArgumentException("A command cannot name its sender. The dashboard adds the name of your login.", nameof(command));
        }

        var others = ClassCommand.Read(command) is { Id: not null }
            ? board
                .Devices.Select(static one => one.Value)
                .Where(one => one.Dataset == device.Dataset && !(one.IsLost && one.State.Cluster == true))
            : [];
        return Task.WhenAll(
            others
                .Prepend(device)
                .DistinctBy(static one => one.Agent)
                .Select(one => client.CommandAsync(one, new SignedCommand(NameOf(context), command).ToString(), cancellationToken))
        );
    }

    private Task SendAsync(LiveDevice device, string answer, CancellationToken cancellationToken) =>
        client.AnswerAsync(device with { Question = null }, answer, cancellationToken);

    private async Task PostAsync(HttpContext context, string? id, string? text, Func<LiveDevice, string, CancellationToken, Task> postAsync)
    {
        if (id is null || string.IsNullOrWhiteSpace(text))
        {
            await PageRequests.RefuseAsync(context);
        }
        else if (board.Find(id) is not { } device)
        {
            await Refusal.SendAsync(context, StatusCodes.Status400BadRequest, $"There is no device '{id}' any more.");
        }
        else
        {
            await requests.DoAsync(context, token => postAsync(device, text, token));
        }
    }
}
