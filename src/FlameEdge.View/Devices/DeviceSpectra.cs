using FlameEdge.View.Serving;
using Microsoft.AspNetCore.Http;

namespace FlameEdge.View.Devices;

/// <summary>Fetches the spectrum of a device's last burst from its agent, and sends it to the page.</summary>
internal sealed class DeviceSpectra(DeviceBoard board, FlameEdgeClient client, PageRequests requests)
{
    /// <summary>Answers <c>/api/spectrum?id=AGENT/DATASET/DEVICE</c> with the parts of the agent's reply.</summary>
    public Task SendAsync(HttpContext context)
    {
        var id = context.Request.Query["id"].ToString();
        return board.Find(id) switch
        {
            null => Refusal.SendAsync(context, StatusCodes.Status404NotFound, $"There is no device '{id}' any more."),
            { State.Bearing: null } => Refusal.SendAsync(context, StatusCodes.Status400BadRequest, "This device sends no vibration."),
            { IsLost: true } device => Refusal.SendAsync(
                context,
                StatusCodes.Status502BadGateway,
                $"The agent '{device.Agent}' is lost, and only it has the spectrum. Check that it runs and reaches the broker."
            ),
            var device => requests.DoAsync(context, token => SendAsync(context, device, token)),
        };
    }

    private async Task SendAsync(HttpContext context, LiveDevice device, CancellationToken token)
    {
        var parts = await client.ReadSpectrumAsync(device, token).ToListAsync(token);
        context.Response.StatusCode = StatusCodes.Status200OK;
        await context.Response.WriteAsJsonAsync(parts, DeviceJson.Default.ListJsonElement, cancellationToken: token);
    }
}
