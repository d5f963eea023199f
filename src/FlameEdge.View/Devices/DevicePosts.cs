using System.Text.Json.Nodes;
using FlameEdge.View.Serving;
using Microsoft.AspNetCore.Http;

namespace FlameEdge.View.Devices;

/// <summary>Passes on what people answer and order on the page.</summary>
internal sealed class DevicePosts(DeviceBoard board, FlameEdgeClient client, PageRequests requests)
{
    /// <summary>What a device showed: the answer to a question, or without one about its alarm.</summary>
    public async Task AnswerAsync(HttpContext context)
    {
        if (await PageRequests.ReadAsync(context, DeviceJson.Default.DeviceRequest) is not { } request)
        {
            return;
        }

        if (request.Alarm is { } alarm)
        {
            // With its id the answer is about this alarm, also if it has ended meanwhile.
            await PostAsync(context, request.Id, request.Answer, (device, answer, token) =>
                client.AnswerAsync(device with { Question = null },
                    new JsonObject { ["id"] = alarm, ["class"] = answer }.ToJsonString(), token));
            return;
        }

        await PostAsync(context, request.Id, request.Answer, (device, answer, token) =>
            request.Question is null || request.Question == device.Question?.Id
                ? client.AnswerAsync(request.Question is null ? device with { Question = null } : device, answer, token)
                : throw new ArgumentException("This question is closed, and your answer was not sent. Look at the device again.", nameof(answer)));
    }

    /// <summary>A command to a device's monitor.</summary>
    public async Task CommandAsync(HttpContext context)
    {
        if (await PageRequests.ReadAsync(context, DeviceJson.Default.DeviceRequest) is { } request)
        {
            await PostAsync(context, request.Id, request.Command, client.CommandAsync);
        }
    }

    /// <summary>What a device showed in a time of the last days.</summary>
    public async Task LabelAsync(HttpContext context)
    {
        if (await PageRequests.ReadAsync(context, DeviceJson.Default.LabelRequest) is not { } request)
        {
            return;
        }

        if (request is { From: { } from, To: { } to })
        {
            await PostAsync(context, request.Id, request.Label, (device, label, token) => client.LabelAsync(device, from, to, label, token));
        }
        else
        {
            await PageRequests.RefuseAsync(context);
        }
    }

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
